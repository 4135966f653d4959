package dev.warren.spring.features;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import dev.warren.Event;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.StepBuilder;
import dev.warren.spring.WarrenListener;
import dev.warren.spring.WarrenTemplate;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.messaging.Message;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Headers;
import org.springframework.messaging.handler.annotation.Payload;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import reactor.core.publisher.Mono;

/** One listener for each feature. Each writes notes that begin with the subject of its event. */
class Features {
    @Event("feature.isolated.v1")
    record Isolated(String id) {}

    @Event("feature.slow.v1")
    record Slow(String id) {}

    @Event("feature.read.v1")
    record Read(String id, boolean writes) {}

    @Event("feature.kept.v1")
    record Kept(String id, boolean matchesRule) {}

    @Event("feature.kept-by-jakarta.v1")
    record KeptByJakarta(String id) {}

    @Event("feature.elsewhere.v1")
    record Elsewhere(String id) {}

    @Event("feature.future.v1")
    record Later(String id, boolean fails) {}

    @Event("feature.reactive.v1")
    record Reactive(String id, boolean fails) {}

    @Event("feature.valued.v1")
    record Valued(String id) {}

    @Event("feature.headed.v1")
    record Headed(String id) {}

    @Event("feature.wrapped.v1")
    record Wrapped(String id) {}

    @Event("feature.validated.v1")
    record Validated(String id, @NotBlank String name) {}

    @Event("feature.generic.v1")
    record Generic<T>(String id, T content) {}

    @Event("feature.inherited.v1")
    record Inherited(String id) {}

    @Event("feature.prototype.v1")
    record ForPrototype(String id) {}

    @Event("feature.repeated.v1")
    record Repeated(String id) {}

    @Event("feature.echoed.v1")
    record Echoed(String id) {}

    @Event("feature.swallowed.v1")
    record Swallowed(String id) {}

    sealed interface Shape {}

    @Event("feature.circle.v1")
    record Circle(String id) implements Shape {}

    @Event("feature.square.v1")
    record Square(String id) implements Shape {}

    record Line(int cents) {}

    record Committed(String text) {}

    @Retention(RetentionPolicy.RUNTIME)
    @interface Swallowing {}

    @Entity(name = "counter")
    static class Counter {
        @Id
        String id;

        int calls;
    }

    abstract static class Base<E> {
        @Autowired
        JdbcTemplate database;

        @WarrenListener
        public void on(E event) {
            database.update("insert into notes values (?)", "inherited " + event);
        }
    }

    static class Derived extends Base<Inherited> {}

    static class Prototype {
        @Autowired
        JdbcTemplate database;

        @WarrenListener
        public void on(ForPrototype event) {
            database.update("insert into notes values (?)", event.id());
        }
    }

    @Event("feature.pick.v1")
    record Pick(String id, String item) {}

    @Event("feature.picked.v1")
    record Picked(String id) {}

    @Event("feature.added.v1")
    record Added(String id, String item) {}

    /** It is sent with {@code ITEM} instead of {@code item}. */
    @Event("feature.misspelled.v1")
    record Misspelled(String id, String item) {
        @JsonAnyGetter
        Map<String, String> others() {
            return Map.of("ITEM", "ink");
        }
    }

    record Basket(String id, List<String> items) {}

    /** Its listener is the participant of a list, of alternatives, of a loop and of a pivot. */
    // spotless:off
    static final SagaDefinition<Basket> BASKET = SagaDefinition.of("basket", Basket.class, Basket::id)
            .updatesOn(Added.class, (it, added) -> new Basket(it.id(), List.of("pen", added.item())))
            .updatesOn(Misspelled.class, (it, added) -> it)
            .repeat("filling", it -> it.items().isEmpty(), body -> body.sleep("pause", ofMillis(50)))
            .forEach("item", Basket::items, it -> it, s -> pick(s, it -> new Pick(it.data().id(), it.item())))
            .step("box", s -> pick(s, it -> new Pick(it.id(), "ignored")).timeout(ofMillis(300))
                    .remind(ofMillis(1), Echoed.class, it -> new Echoed(it.id() + " reminder")))
            .orElse("bag", s -> pick(s, it -> new Pick(it.id(), "bag")))
            .step("seal", s -> pick(s, it -> new Pick(it.id(), "seal")).pivot());
    // spotless:on

    private static <T> StepBuilder<T> pick(StepBuilder<T> step, Function<T, Pick> command) {
        return step.publish(Pick.class, command).completesOn(Picked.class).timeout(ofMinutes(5));
    }

    @WarrenListener
    public void on(Pick event) {
        if (!event.item().equals("ignored")) {
            note(event.id() + " " + event.item());
            warren.publish(new Picked(event.id()));
        }
    }

    private final AtomicInteger repeats = new AtomicInteger();

    @Autowired
    private JdbcTemplate database;

    @Autowired
    private EntityManager entities;

    @Autowired
    private WarrenTemplate warren;

    @Autowired
    private ApplicationEventPublisher spring;

    private void note(String text) {
        database.update("insert into notes values (?)", text);
    }

    @WarrenListener
    @Transactional(isolation = Isolation.SERIALIZABLE)
    public void on(Isolated event) {
        note(event.id() + " " + database.queryForObject("show transaction_isolation", String.class));
    }

    @WarrenListener(retries = 0)
    @Transactional(timeoutString = "${feature.timeout}")
    public void on(Slow event) {
        note(event.id());
        database.execute("select pg_sleep(30)");
    }

    @WarrenListener(retries = 0)
    @Transactional(readOnly = true)
    public void on(Read event) {
        if (event.writes()) {
            note(event.id());
        }
        ListenerFeaturesIT.COMMITTED.add(
                event.id() + " " + database.queryForObject("show transaction_read_only", String.class));
    }

    @WarrenListener(retries = 1, retryDelay = "5ms")
    @Transactional(noRollbackFor = IllegalArgumentException.class)
    public void on(Kept event) throws IOException {
        note(event.id());
        if (event.matchesRule()) {
            throw new IllegalArgumentException("declined");
        }
        throw new IOException("checked");
    }

    @WarrenListener(retries = 0, batchSize = 10)
    @jakarta.transaction.Transactional(dontRollbackOn = IllegalArgumentException.class)
    public void on(KeptByJakarta event) {
        note(event.id());
        throw new IllegalArgumentException("declined");
    }

    @WarrenListener
    @Transactional(transactionManager = "jdbc", isolation = Isolation.REPEATABLE_READ)
    public void on(Elsewhere event) {
        note(event.id() + " " + database.queryForObject("show transaction_isolation", String.class));
    }

    @WarrenListener(retries = 0)
    public CompletableFuture<Void> on(Later event) {
        note(event.id());
        return CompletableFuture.runAsync(() -> failIf(event.fails()));
    }

    @WarrenListener(retries = 0)
    public Mono<Void> on(Reactive event) {
        return Mono.fromRunnable(() -> {
            note(event.id());
            failIf(event.fails());
        });
    }

    private static void failIf(boolean fails) {
        if (fails) {
            throw new IllegalStateException("the mail server is down");
        }
    }

    @WarrenListener
    public boolean on(Valued event) {
        note(event.id());
        return true;
    }

    @WarrenListener
    public void on(
            @Header("count") int count,
            @Payload Headed event,
            @Header(name = "unit", defaultValue = "kg") String unit,
            @Header("none") Optional<String> none,
            @Headers Map<String, Object> all) {
        note("%s %s %s %s %s".formatted(event.id(), count + "", unit, none, all.get("count")));
    }

    @WarrenListener
    public void on(Message<Wrapped> message) {
        note(message.getPayload().id() + " " + message.getHeaders().get("count"));
    }

    @WarrenListener
    public void on(@Valid Validated event) {
        note(event.id());
    }

    @WarrenListener
    public void on(Generic<Line> event) {
        note(event.id() + " " + event.content().cents());
    }

    @WarrenListener
    public void on(Shape shape) {
        note("shape " + shape);
    }

    @WarrenListener(retries = 0)
    @Retryable(delay = 1)
    @Transactional
    public void on(Repeated event) {
        int call = repeats.incrementAndGet();
        note(event.id() + " call " + call);
        entities.find(Counter.class, "one").calls++;
        warren.publish(new Echoed(event.id() + " echo " + call));
        spring.publishEvent(new Committed(event.id() + " " + call));
        failIf(call < 3);
    }

    @WarrenListener
    public void on(Echoed event) {
        note(event.id());
    }

    @WarrenListener(retries = 0)
    @Swallowing
    public void on(Swallowed event) {
        note(event.id() + " half");
        database.update("delete from no_such_table");
    }

    @TransactionalEventListener
    public void on(Committed event) {
        ListenerFeaturesIT.COMMITTED.add(event.text());
    }
}
