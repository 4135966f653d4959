package dev.warren.system.topology;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.internal.support.Participant;
import dev.warren.local.TestBroker;
import dev.warren.local.TestVhost;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FreeOrderBindingsIT {

    @Test
    void an_import_is_refused_until_each_queue_of_a_free_type_also_gets_the_ordinary_one() {
        try (var vhost = TestBroker.freshVhost()) {
            vhost.admin().put("exchanges/" + vhost.name() + "/order.events", Map.of("type", "topic"));
            bind(vhost, "all", "order.#");
            bind(vhost, "both", "order.free-cancelled.v1", "order.cancelled.*");
            bind(vhost, "paid", "order.confirmed.v1");
            bind(vhost, "erp", "#.free-confirmed.*", "order.cancelled.v1");
            bind(vhost, "gifts.events", "order.free-cancelled.v1");

            String withoutGuests = SystemTopology.definitions(vhost.name(), List.of());
            assertThatThrownBy(() -> FreeOrderBindings.check(vhost.admin(), vhost.name(), withoutGuests))
                    .hasMessageStartingWith(
                            "RETIRED_EVENT: the queue erp is bound to order.free-confirmed.v1 but not order.confirmed.v1;"
                                    + " the queue gifts.events is bound to order.free-cancelled.v1 but not"
                                    + " order.cancelled.v1. ")
                    .hasMessageContaining("listener add");

            bind(vhost, "erp", "order.confirmed.v1");
            var gifts = new Participant("gifts", "gift", Set.of("order.cancelled.v1"));
            var corrected = new DescribedService(Path.of("gifts"), gifts, Set.of(), false, "./gifts");
            String definitions = SystemTopology.definitions(vhost.name(), List.of(corrected));
            assertThatCode(() -> FreeOrderBindings.check(vhost.admin(), vhost.name(), definitions))
                    .doesNotThrowAnyException();
        }
    }

    private static void bind(TestVhost vhost, String queue, String... keys) {
        vhost.admin().put("queues/" + vhost.name() + "/" + queue, Map.of("durable", true));
        for (String key : keys) {
            vhost.admin().post("bindings/" + vhost.name() + "/e/order.events/q/" + queue, Map.of("routing_key", key));
        }
    }
}
