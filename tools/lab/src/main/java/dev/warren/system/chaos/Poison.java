package dev.warren.system.chaos;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.support.Participant;
import dev.warren.system.tour.Damage;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** What can be wrong with a message. */
enum Poison {
    MALFORMED_JSON,
    AGAINST_SCHEMA,
    UNKNOWN_TYPE,
    UNKNOWN_VERSION,
    MISSING_HEADERS,
    FORGED_HEADERS,
    HUGE_BODY;

    /** A message as it is published. */
    record Bad(BasicProperties properties, String body) {}

    /** Returns a message that has this defect and no other. */
    Bad create(Participant consumer, RandomGenerator random) {
        List<String> types = consumer.consumes().stream().sorted().toList();
        String type = types.get(random.nextInt(types.size()));
        return switch (this) {
            case MALFORMED_JSON -> new Bad(properties(type, random), "{\"orderId\": ");
            case AGAINST_SCHEMA -> new Bad(properties(type, random), "{\"orderId\": 7}");
            case UNKNOWN_TYPE -> new Bad(properties("order.forgotten.v1", random), "{}");
            case UNKNOWN_VERSION -> new Bad(properties(type.replace(".v1", ".v9"), random), "{}");
            case MISSING_HEADERS -> new Bad(new BasicProperties(), "{}");
            case FORGED_HEADERS ->
                new Bad(properties(type, random).builder().messageId(id(random)).build(), "{}");
            case HUGE_BODY -> new Bad(properties(type, random), "{\"" + "a".repeat(1 << 20));
        };
    }

    private static BasicProperties properties(String type, RandomGenerator random) {
        return Damage.properties("/chaos", type, id(random), id(random));
    }

    private static String id(RandomGenerator random) {
        return new UUID(random.nextLong(), random.nextLong()).toString();
    }
}
