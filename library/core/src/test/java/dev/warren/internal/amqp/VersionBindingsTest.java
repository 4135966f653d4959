package dev.warren.internal.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Participant.Binding;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VersionBindingsTest {

    private static final String V1 = "order.placed.v1";
    private static final String V2 = "order.placed.v2";
    private static final String ALL = "order.placed.*";
    private static final String SHARED = "shop.events";
    private static final String MAIL = "shop.handler.mail.events";

    private static VersionBindings of(Map<String, Set<String>> queues) {
        return new VersionBindings(new Participant("shop", "shop", Set.of(V1, V2), Set.of(), false, false, queues));
    }

    private static List<String> keys(Set<Binding> bindings) {
        return bindings.stream().map(Binding::routingKey).toList();
    }

    @Test
    void each_handler_is_bound_to_all_versions_whatever_the_others_consume() {
        var bindings = of(Map.of(SHARED, Set.of(V1), MAIL, Set.of(V2)));

        assertThat(bindings.wanted(SHARED)).containsExactly(new Binding("order.events", ALL));
        assertThat(bindings.wanted(MAIL)).containsExactly(new Binding("order.events", ALL));
        assertThat(keys(bindings.obsolete(SHARED))).containsExactly(V2);
        assertThat(bindings.obsolete(MAIL)).isEmpty();
    }

    @Test
    void the_shared_queue_loses_the_wildcard_of_an_event_that_has_moved() {
        var bindings = of(Map.of(SHARED, Set.of(), MAIL, Set.of(V1, V2)));

        assertThat(keys(bindings.obsolete(SHARED))).containsExactlyInAnyOrder(V1, V2, ALL);
    }

    @Test
    void a_handler_with_a_queue_for_each_version_gets_no_version_twice() {
        String first = "shop.handler.order.placed.v1.events";
        String second = "shop.handler.order.placed.v2.events";
        var bindings = of(Map.of(SHARED, Set.of(), first, Set.of(V1), second, Set.of(V2)));

        assertThat(bindings.wanted(first)).isEmpty();
        assertThat(keys(bindings.obsolete(first))).containsExactly(ALL);
        assertThat(keys(bindings.wanted(second)))
                .contains("order.placed.v3", "order.placed.v22")
                .doesNotContain(V1, ALL);
    }
}
