package dev.warren.system.chaos;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.support.Participant;
import dev.warren.system.tour.Damage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** What can be wrong with a message. */
enum Poison {
    MALFORMED_JSON {
        @Override
        Bad create(Participant consumer, RandomGenerator random) {
            return new Bad(properties(consumedType(consumer, random), id(random), random), bytes("{\"orderId\": "));
        }
    },
    AGAINST_SCHEMA {
        @Override
        Bad create(Participant consumer, RandomGenerator random) {
            return new Bad(properties(consumedType(consumer, random), id(random), random), bytes("{\"orderId\": 7}"));
        }
    },
    UNKNOWN_TYPE {
        @Override
        Bad create(Participant consumer, RandomGenerator random) {
            return new Bad(properties("order.forgotten.v1", id(random), random), bytes("{}"));
        }
    },
    UNKNOWN_VERSION {
        @Override
        Bad create(Participant consumer, RandomGenerator random) {
            return new Bad(
                    properties(consumedType(consumer, random).replace(".v1", ".v9"), id(random), random), bytes("{}"));
        }
    },
    MISSING_HEADERS {
        @Override
        Bad create(Participant consumer, RandomGenerator random) {
            return new Bad(new BasicProperties(), bytes("{}"));
        }
    },
    FORGED_HEADERS {
        @Override
        Bad create(Participant consumer, RandomGenerator random) {
            var honest = properties(consumedType(consumer, random), id(random), random);
            return new Bad(honest.builder().messageId(id(random)).build(), bytes("{}"));
        }
    },
    HUGE_BODY {
        @Override
        Bad create(Participant consumer, RandomGenerator random) {
            return new Bad(
                    properties(consumedType(consumer, random), id(random), random), bytes("{\"" + "a".repeat(1 << 20)));
        }
    };

    /** A message as it is published. */
    record Bad(BasicProperties properties, byte[] body) {}

    /** One such message that is right in everything else. */
    abstract Bad create(Participant consumer, RandomGenerator random);

    private static String consumedType(Participant consumer, RandomGenerator random) {
        List<String> types = new ArrayList<>(new TreeSet<>(consumer.consumes()));
        return types.get(random.nextInt(types.size()));
    }

    private static BasicProperties properties(String type, String id, RandomGenerator random) {
        return Damage.properties("/chaos", type, id, id(random));
    }

    private static String id(RandomGenerator random) {
        return new UUID(random.nextLong(), random.nextLong()).toString();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
