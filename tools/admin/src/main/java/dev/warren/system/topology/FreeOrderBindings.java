package dev.warren.system.topology;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.events.OrderEvent.FreeOrderCancelled;
import dev.warren.events.OrderEvent.FreeOrderConfirmed;
import dev.warren.events.OrderEvent.OrderCancelled;
import dev.warren.events.OrderEvent.OrderConfirmed;
import dev.warren.events.ShopEvents;
import dev.warren.internal.support.Versions;
import dev.warren.local.errors.LocalException;
import dev.warren.local.management.ManagementApi;
import dev.warren.local.management.ManagementApi.BindingView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses a subscription to {@code order.free-*} without the ordinary type. The shop publishes only the ordinary type
 * for a free order, so such a consumer would miss these orders without an error.
 */
public final class FreeOrderBindings {

    private static final String CODE = "RETIRED_EVENT";
    private static final String EXCHANGE =
            ShopEvents.typeOf(OrderConfirmed.class).exchange();

    static final Map<String, String> ORDINARY_TYPES = new TreeMap<>(Map.of(
            ShopEvents.typeOf(FreeOrderConfirmed.class).name(),
            ShopEvents.typeOf(OrderConfirmed.class).name(),
            ShopEvents.typeOf(FreeOrderCancelled.class).name(),
            ShopEvents.typeOf(OrderCancelled.class).name()));

    private FreeOrderBindings() {}

    /**
     * Checks the bindings of a virtual host before definitions are imported. Blocks, and changes nothing.
     *
     * @param definitions their bindings count as present, so that a corrected description is a remedy
     * @throws LocalException {@code RETIRED_EVENT}
     */
    public static void check(ManagementApi admin, String vhost, String... definitions) {
        Map<String, List<String>> keys = Stream.concat(
                        admin.bindings(vhost).stream(), Stream.of(definitions).flatMap(FreeOrderBindings::bindingsIn))
                .filter(binding -> binding.source().equals(EXCHANGE))
                .collect(Collectors.groupingBy(
                        binding -> binding.destinationType() + " " + binding.destination(),
                        TreeMap::new,
                        Collectors.mapping(BindingView::routingKey, Collectors.toList())));
        var problems = new ArrayList<String>();
        keys.forEach((destination, bound) ->
                unpaired(bound).forEach(it -> problems.add("the %s is bound to %s".formatted(destination, it))));
        if (!problems.isEmpty()) {
            throw new LocalException(
                    CODE,
                    ("%s. A free order now publishes only the ordinary type, with a zero total. Make the consumer"
                                    + " handle that type, and add it with listener add NAME --events, in the service's"
                                    + " service.yml, or as a binding to the exchange %s. If the consumer is gone,"
                                    + " delete its queue or that binding. Then try again.")
                            .formatted(String.join("; ", problems), EXCHANGE));
        }
    }

    /** @throws LocalException {@code RETIRED_EVENT} */
    static void check(DescribedService service) {
        service.participant().queues().forEach((queue, types) -> {
            String unpaired = unpaired(types).collect(Collectors.joining(", and "));
            if (!unpaired.isEmpty()) {
                throw new LocalException(
                        CODE,
                        ("the queue %s of the service in %s consumes %s. A free order now publishes only the ordinary"
                                        + " type, with a zero total. Handle that type, and add it to the service's"
                                        + " description.")
                                .formatted(queue, service.folder(), unpaired));
            }
        });
    }

    private static Stream<BindingView> bindingsIn(String definitions) {
        try {
            return new ObjectMapper()
                    .readTree(definitions)
                    .path("bindings")
                    .valueStream()
                    .map(it -> new BindingView(
                            it.path("source").asText(),
                            it.path("destination").asText(),
                            it.path("destination_type").asText(),
                            it.path("routing_key").asText()));
        } catch (JsonProcessingException e) {
            throw new LocalException(
                    "DEFINITIONS_UNREADABLE",
                    "the broker definitions are not valid JSON: " + e.getOriginalMessage(),
                    e);
        }
    }

    private static Stream<String> unpaired(Collection<String> keys) {
        return ORDINARY_TYPES.entrySet().stream()
                .filter(pair -> receives(keys, pair.getKey()) && !receivesAnyVersion(keys, pair.getValue()))
                .map(pair -> pair.getKey() + " but not " + pair.getValue());
    }

    /** The definitions are imported before a new version is rolled out, so a consumer may still have the older one. */
    private static boolean receivesAnyVersion(Collection<String> keys, String type) {
        return ShopEvents.names().stream().anyMatch(it -> Versions.areSameEvent(it, type) && receives(keys, it));
    }

    /** Applies the rules of a topic exchange, because a team may have bound a pattern such as {@code *.free-confirmed.#}. */
    private static boolean receives(Collection<String> keys, String type) {
        return keys.stream().anyMatch(key -> matches(List.of(key.split("\\.", -1)), List.of(type.split("\\."))));
    }

    private static boolean matches(List<String> pattern, List<String> words) {
        if (pattern.isEmpty() || words.isEmpty()) {
            return words.isEmpty() && pattern.stream().allMatch("#"::equals);
        }
        List<String> restOfPattern = pattern.subList(1, pattern.size());
        List<String> restOfWords = words.subList(1, words.size());
        return switch (pattern.getFirst()) {
            case "#" -> matches(restOfPattern, words) || matches(pattern, restOfWords);
            case "*" -> matches(restOfPattern, restOfWords);
            default -> pattern.getFirst().equals(words.getFirst()) && matches(restOfPattern, restOfWords);
        };
    }
}
