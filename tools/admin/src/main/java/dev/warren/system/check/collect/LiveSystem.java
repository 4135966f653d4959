package dev.warren.system.check.collect;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.support.Participant;
import dev.warren.local.errors.LocalException;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.check.Evidence.ReceivedEmails.Mail;
import dev.warren.system.check.Ledger;
import dev.warren.system.http.Edge;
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
 * The addresses of a running system's components.
 *
 * @param participants the services that store their inbox, outbox and dead letters as the library does
 * @param administrator of the broker, who may read what no service may
 * @param stripe the records of the fake Stripe server, if there is one
 * @param edges the HTTP client of each instance, by {@code service@port}
 */
public record LiveSystem(
        List<Participant> participants,
        Databases databases,
        ManagementApi admin,
        String vhost,
        ConnectionFactory administrator,
        Supplier<List<Mail>> mails,
        Supplier<List<Ledger.Entry>> stripe,
        Map<String, Edge> edges,
        Map<String, Long> pids) {

    /** Connections that the caller closes. */
    @FunctionalInterface
    public interface Databases {
        Connection connect(String service) throws SQLException;
    }

    /**
     * Queries a service's database. Returns a record for each row, or the values of the only column.
     *
     * @throws LocalException {@code DATABASE_UNREADABLE}
     */
    public <T> List<T> rows(String service, Class<T> type, String question) {
        try (var database = Snapshot.of(service, this)) {
            return database.rows(type, question);
        }
    }

    /** Returns the result of a query for one whole number. */
    public long count(String service, String question) {
        return rows(service, Number.class, question).getFirst().longValue();
    }

    /** Returns a line for each queue that belongs to none of its services. */
    public List<String> foreignQueues() {
        return BrokerState.foreign(this).stream()
                .map(it -> it.name() + ", message count " + (it.ready() + it.unacknowledged()))
                .toList();
    }

    /** Returns the HTTP client for an instance of a service, which must be running. */
    public Edge edge(String service) {
        return edges.entrySet().stream()
                .filter(instance -> instance.getKey().startsWith(service + "@"))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    /** Leaves out the instances of other services, because an added service need not register. */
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
