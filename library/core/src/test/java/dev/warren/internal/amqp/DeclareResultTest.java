package dev.warren.internal.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.DeclareResult.Outcome;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What becomes of the broker's answers; the broker of the tests refuses nobody a look. */
class DeclareResultTest {

    private static final String REFUSED =
            "ACCESS_REFUSED - configure access to queue 'order-service.events' in vhost 'warren' refused for user 'order-service'";

    @Test
    void what_the_broker_does_not_show_may_be_there_and_the_way_to_see_it_is_told() throws Exception {
        DeclareResult sight = DeclareResult.ofQueue(answering(AMQP.ACCESS_REFUSED, REFUSED), "order-service.events");
        assertThat(sight.outcome()).isEqualTo(Outcome.HIDDEN);
        assertThat(sight.why())
                .startsWith(REFUSED)
                .contains("grant the permission", "import the service's definitions");
    }

    @Test
    void what_the_broker_does_not_have_is_missing() throws Exception {
        DeclareResult sight =
                DeclareResult.ofQueue(answering(AMQP.NOT_FOUND, "NOT_FOUND - no queue 'x' in vhost '/'"), "x");
        assertThat(sight.outcome()).isEqualTo(Outcome.MISSING);
        assertThat(sight.why())
                .contains("NOT_FOUND - no queue 'x' in vhost '/'")
                .doesNotContain("./warren");
    }

    /** A connection whose channels are closed with these words as soon as they are asked anything. */
    private static Connection answering(int code, String words) {
        var close = new AMQP.Channel.Close.Builder()
                .replyCode(code)
                .replyText(words)
                .build();
        var channel = proxy(Channel.class, method -> {
            if (method.endsWith("Passive")) {
                throw new IOException(new ShutdownSignalException(false, false, close, null));
            }
            return null;
        });
        return proxy(Connection.class, method -> switch (method) {
            case "openChannel" -> Optional.of(channel);
            case "isOpen" -> true;
            default -> throw new UnsupportedOperationException(method);
        });
    }

    private interface Answer {
        Object to(String method) throws IOException;
    }

    private static <T> T proxy(Class<T> type, Answer answer) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) -> answer.to(method.getName())));
    }
}
