package dev.warren.internal.decider;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.consume.Background;
import dev.warren.internal.consume.Deliveries;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Machine;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.journal.CatchUp;
import dev.warren.internal.publish.OutboxSweep;
import dev.warren.internal.publish.Outgoing;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.Commands;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A service with a decider that has no threads and no broker. The caller passes it deliveries and drives it round by
 * round, as the simulation does. It consists of the same parts as a running service. Deliveries and commands may
 * come on any thread; rounds are for one thread at a time.
 */
public final class BatchLoop<E, K extends Comparable<K>, S, I, F> implements CatchUp.Handler {

    public record Infrastructure(Database database, Outgoing outgoing, Machine machine, MeterRegistry meters) {}

    private record Job(Runnable work, Instant due) {}

    private final String queue;
    private final Machine machine;
    private final OutboxSweep sweep;
    private final Deliveries deliveries;
    private final DeciderLoop<K, S, I, F> decider;
    private final Queue<Job> jobs = new ConcurrentLinkedQueue<>();

    /** @throws IllegalArgumentException if {@code messaging.versions} names what cannot be published */
    public BatchLoop(
            DeciderService<E, K, S, I, F> service,
            MessagingConfiguration configuration,
            Infrastructure infrastructure) {
        Participant participant = service.participant();
        Database database = infrastructure.database();
        queue = participant.queue();
        machine = infrastructure.machine();
        sweep = new OutboxSweep(
                database.transactions(), database.outbox(), infrastructure.outgoing(), configuration.outbox());
        deliveries = new Deliveries(
                database.contextOf(participant, machine, infrastructure.outgoing()),
                new EventMessages<>(participant, service.contract()),
                configuration,
                infrastructure.meters(),
                new InRounds());
        decider = new DeciderLoop<>(service, configuration, infrastructure, sweep, deliveries.meters());
        deliveries.addForAllTypes(decider.route(new Recipient(participant, null), queue, Set.of()));
    }

    public Commands<I, S> commands() {
        return decider.inputQueue;
    }

    /** Takes a delivery for one of the next rounds; never blocks. */
    @Override
    public void receive(Delivery delivery) {
        deliveries.receive(queue, delivery);
    }

    /** Takes a delivery about which nothing is to be decided; never blocks. */
    @Override
    public void skip(Delivery delivery, Runnable acknowledged) {
        deliveries.journal().skip(delivery, acknowledged);
    }

    /** Takes commands from now on; the database must be prepared. */
    public void open() {
        decider.inputQueue.open();
    }

    /**
     * Sweeps the outbox, and takes one batch from delivery to acknowledgement. Blocks while the database is
     * unavailable.
     *
     * @param wait for the first input; after it the batch may be empty
     */
    public void round(Duration wait) throws InterruptedException {
        sweep.runOnce(machine.now());
        runDueJobs();
        decider.round(wait);
        runDueJobs();
        deliveries.acknowledge();
    }

    private void runDueJobs() {
        for (Job job : List.copyOf(jobs)) {
            if (!job.due().isAfter(machine.now()) && jobs.remove(job)) {
                job.work().run();
            }
        }
    }

    private final class InRounds implements Background {
        @Override
        public void execute(Runnable job) {
            jobs.add(new Job(job, Instant.MIN));
        }

        @Override
        public void schedule(Runnable job, Duration delay) {
            jobs.add(new Job(job, machine.now().plus(delay)));
        }

        @Override
        public void close(Runnable last) {
            runDueJobs();
            last.run();
        }
    }
}
