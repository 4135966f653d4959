package dev.warren.system.check.collect;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.support.Participant;
import dev.warren.local.RabbitAdmin;
import dev.warren.local.errors.LocalException;
import dev.warren.local.stripe.StripeBooks;
import dev.warren.system.check.Evidence.Mailroom.Mail;
import dev.warren.system.load.Edge;
import dev.warren.system.topology.SystemTopology;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the parts of a running system are found.
 *
 * @param participants the services that keep inbox, outbox and dead letters as the engine does
 * @param administrator of the broker, who may read what no service may
 * @param stripe the books of Stripe's stand-in; none without it
 * @param edges the HTTP edge of each instance, by {@code service@port}
 */
public record LiveSystem(
        List<Participant> participants,
        Databases databases,
        RabbitAdmin admin,
        String vhost,
        ConnectionFactory administrator,
        Supplier<List<Mail>> mails,
        Supplier<List<StripeBooks.Line>> stripe,
        Map<String, Edge> edges,
        Map<String, Long> pids) {

    /** Connections that the caller closes. */
    @FunctionalInterface
    public interface Databases {
        Connection connect(String service) throws SQLException;
    }

    /**
     * What a service's database answers: a record for each row, or the values of its only column.
     *
     * @throws LocalException {@code DATABASE_UNREADABLE}
     */
    public <T> List<T> rows(String service, Class<T> type, String question) {
        try (var database = Snapshot.of(service, this)) {
            return database.rows(type, question);
        }
    }

    /** The whole number that it answers with. */
    public long count(String service, String question) {
        return rows(service, Number.class, question).getFirst().longValue();
    }

    /** A line for each queue that is not of its services. */
    public List<String> foreignQueues() {
        return BrokerAtRest.foreign(this).stream()
                .map(it -> it.name() + ", message count " + (it.ready() + it.unacknowledged()))
                .toList();
    }

    /** The HTTP edge of an instance of a service, which must be there. */
    public Edge edge(String service) {
        return edges.entrySet().stream()
                .filter(instance -> instance.getKey().startsWith(service + "@"))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    /** Without the instances of other services: a guest may announce itself or not. */
    public static Set<String> ofTheSameServices(Set<String> instances, Set<String> ours) {
        var services = Stream.concat(
                        ours.stream().map(LiveSystem::serviceOf),
                        SystemTopology.PARTICIPANTS.stream().map(Participant::name))
                .toList();
        return instances.stream().filter(it -> services.contains(serviceOf(it))).collect(Collectors.toSet());
    }

    private static String serviceOf(String instance) {
        return instance.substring(0, instance.lastIndexOf('@'));
    }
}
