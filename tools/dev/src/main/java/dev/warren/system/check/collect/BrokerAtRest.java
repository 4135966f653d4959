package dev.warren.system.check.collect;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.events.ApprovalEvent;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.support.Participant;
import dev.warren.local.RabbitAdmin;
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

/** Queues and bindings, as the management API shows them: the counters of queues lag behind by as much as {@link dev.warren.system.rig.Broker#FIGURES_AGE}. */
final class BrokerAtRest {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** What a queue has told last, past everything that collects and samples it. */
    private static final String TOTALS = "?disable_stats=true&enable_queue_totals=true";

    private BrokerAtRest() {}

    static Broker of(LiveSystem system) {
        Set<Binding> bindings = system.admin().bindings(system.vhost()).stream()
                .map(binding -> new Binding(binding.source(), binding.destination(), binding.routingKey()))
                .collect(Collectors.toSet());
        var expected = new HashSet<>(catalogue(system.vhost()));
        if (!hasApprovalExchange(system)) {
            // A shop without approvers may keep the definitions of an earlier release.
            expected.removeIf(it -> it.exchange().equals(ApprovalAnswers.EXCHANGE)
                    || it.routingKey().equals(ApprovalEvent.REQUESTED));
        }
        return new Broker(queues(system), bindings, expected);
    }

    private static boolean hasApprovalExchange(LiveSystem system) {
        return system.admin()
                .get("exchanges/" + RabbitAdmin.encoded(system.vhost()) + "?disable_stats=true")
                .findValuesAsText("name")
                .contains(ApprovalAnswers.EXCHANGE);
    }

    /** Those that must be empty: whatever is on its way to a service, or waits to be tried again. Of services that are not there it may wait for ever. */
    static List<Queue> queues(LiveSystem system) {
        Set<String> alive =
                system.participants().stream().flatMap(BrokerAtRest::onTheWayTo).collect(Collectors.toSet());
        return queues(system, alive::contains);
    }

    /** Those of other teams, and of services that are not there: what they hold says nothing about the system. */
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
                .get("queues/" + RabbitAdmin.encoded(system.vhost()) + TOTALS)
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
