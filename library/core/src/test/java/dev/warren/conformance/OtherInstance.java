package dev.warren.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.Retries;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;

/** An instance with an ordered handler of labels, which the consumers of parcels lack. */
final class OtherInstance implements AutoCloseable {

    record Label(UUID id, int number) {}

    private final Feature feature;
    private final ParcelSystem system;
    private final Instances instance;
    private final List<Integer> handled = new CopyOnWriteArrayList<>();
    private volatile boolean isFailing;

    /** @param feature a new release also consumes parcels, unless a decider does, which cannot have handlers beside it */
    OtherInstance(Feature feature, ParcelSystem system) {
        this.feature = feature;
        this.system = system;
        instance = new Instances(
                1, system.database.directUrl, system.broker.directUri, number -> describe(), WarrenBuilder::start);
    }

    private WarrenBuilder describe() {
        ParcelService parcels = system.service;
        boolean isRelease = feature == Feature.ROLLING_RELEASE;
        var service = isRelease && !parcels.features.has(Feature.DECIDER)
                ? parcels.consuming(0)
                : parcels.named(ParcelService.NAME).set("messaging.schema", parcels.schema());
        // A recovery would deliver the labels again after a restore.
        return service.event(
                        Label.class,
                        isRelease ? "label.added.v1" : "label.printed.v1",
                        it -> it.ordered().journal(false))
                .publishes(Label.class)
                .retries(Label.class, Retries.times(1_000, Duration.ofSeconds(1)))
                .on(Label.class, (label, transaction) -> {
                    if (isFailing && label.number() == 1) {
                        throw new IllegalStateException("the printer is not ready");
                    }
                    handled.add(label.number());
                });
    }

    void start() throws InterruptedException {
        instance.start();
        instance.awaitBroker();
    }

    /** Restarts a consumer of parcels while a label is held. */
    void keepOrderThroughRestart(Operator operator) throws Exception {
        Warren warren = instance.first();
        UUID id = UUID.randomUUID();
        isFailing = true;
        warren.transact(it -> {
            warren.publish(it, new Label(id, 1));
            warren.publish(it, new Label(id, 2));
            return id;
        });
        Callable<Boolean> isSecondSettled = () -> !handled.isEmpty()
                || !system.database
                        .select("select 1 from held_events where strpos(encode(body, 'escape'), ?) > 0", id.toString())
                        .isEmpty();
        operator.await("the second label is held", isSecondSettled);
        system.consumers.restartLast();
        operator.await("the second label is still held", isSecondSettled);
        isFailing = false;
        operator.await("both labels are handled", () -> handled.size() >= 2);
        assertThat(handled).as("the labels of %s", feature).containsExactly(1, 2);
        system.service.observations.note(feature);
    }

    @Override
    public void close() throws InterruptedException {
        instance.close();
    }
}
