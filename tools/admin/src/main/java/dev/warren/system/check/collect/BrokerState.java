package dev.warren.system.check.collect;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.events.ApprovalEvent;
import dev.warren.events.ShopEvents;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.support.Participant;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.check.Evidence.Broker;
import dev.warren.system.check.Evidence.Broker.Binding;
import dev.warren.system.check.Evidence.Broker.Queue;
import dev.warren.system.topology.ApprovalAnswers;
import dev.warren.system.topology.SystemTopology;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the queues and bindings from the management API, whose counters lag behind the queues by a few seconds. */
final class BrokerState {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Asks for each queue's latest totals, bypassing the sampled statistics. */
    private static final String TOTALS = "?disable_stats=true&enable_queue_totals=true";

    private BrokerState() {}

    static Broker of(LiveSystem system) {
        Set<Binding> bindings = system.admin().bindings(system.vhost()).stream()
                .map(binding -> new Binding(binding.source(), binding.destination(), binding.routingKey()))
                .collect(Collectors.toSet());
        var expected = new HashSet<>(catalogue(system.vhost()));
        if (!hasApprovalExchange(system)) {
            // A shop without approvers may keep the definitions of an earlier release.
            expected.removeIf(it -> it.exchange().equals(ApprovalAnswers.EXCHANGE)
                    || ShopEvents.isA(it.routingKey(), ApprovalEvent.ApprovalRequested.class));
        }
        return new Broker(queues(system), bindings, expected);
    }

    private static boolean hasApprovalExchange(LiveSystem system) {
        return system.admin()
                .get("exchanges/" + ManagementApi.encoded(system.vhost()) + "?disable_stats=true")
                .findValuesAsText("name")
                .contains(ApprovalAnswers.EXCHANGE);
    }

    /**
     * Returns the queues that must be empty: the services' event and retry queues. Those of absent services are left
     * out, because they may hold messages for ever.
     */
    static List<Queue> queues(LiveSystem system) {
        Set<String> alive =
                system.participants().stream().flatMap(BrokerState::onTheWayTo).collect(Collectors.toSet());
        return queues(system, alive::contains);
    }

    /** Returns the queues of other teams and of absent services, which the check ignores. */
    static List<Queue> foreign(LiveSystem system) {
        Set<String> ours = system.participants().stream()
                .flatMap(it -> Stream.concat(
                        onTheWayTo(it), Stream.of(it.deadQueue(), it.requestQueue(), Definitions.JOURNAL)))
                .collect(Collectors.toSet());
        return queues(system, name -> !ours.contains(name) && !name.matches("(registry|replies)\\..*"));
    }

    private static Stream<String> onTheWayTo(Participant service) {
        return Stream.concat(
                Stream.concat(Stream.of(service.queue()), service.queues().keySet().stream()),
                Participant.RETRY_QUEUE_DELAYS.stream().map(service::retryQueue));
    }

    private static List<Queue> queues(LiveSystem system, Predicate<String> named) {
        return system.admin()
                .get("queues/" + ManagementApi.encoded(system.vhost()) + TOTALS)
                .valueStream()
                .filter(queue -> named.test(queue.path("name").asText()))
                .map(queue -> new Queue(
                        queue.path("name").asText(),
                        queue.path("messages_ready").asLong(),
                        queue.path("messages_unacknowledged").asLong()))
                .toList();
    }

    private static Set<Binding> catalogue(String vhost) {
        try {
            JsonNode bindings = JSON.readTree(SystemTopology.definitions(vhost)).path("bindings");
            return bindings.valueStream()
                    .map(binding -> new Binding(
                            binding.path("source").asText(),
                            binding.path("destination").asText(),
                            binding.path("routing_key").asText()))
                    .collect(Collectors.toSet());
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("The broker definitions are not valid JSON", e);
        }
    }
}
