package dev.warren.extras.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CloseHandshakeTest {

    private final EmbeddedChannel connection = new EmbeddedChannel(new CloseHandshake());

    @BeforeEach
    void stopTheClock() {
        connection.freezeTime();
    }

    @Test
    void the_close_frame_of_a_client_is_echoed() {
        connection.writeInbound(new CloseWebSocketFrame(4001, "done"));

        assertThat(connection.<CloseWebSocketFrame>readOutbound().statusCode()).isEqualTo(4001);
        assertThat(connection.isOpen()).isFalse();
    }

    @Test
    void the_server_waits_for_the_reply_to_its_close_frame_and_exchanges_nothing_else() {
        closeAsMicronautDoes();
        connection.writeOutbound(new TextWebSocketFrame("late"));
        connection.writeInbound(new TextWebSocketFrame("late"));
        assertThat(connection.isOpen()).isTrue();

        connection.writeInbound(new CloseWebSocketFrame(1008, ""));

        assertThat(connection.isOpen()).isFalse();
        assertThat(connection.outboundMessages()).singleElement().isInstanceOf(CloseWebSocketFrame.class);
        assertThat(connection.inboundMessages()).isEmpty();
    }

    @Test
    void a_client_that_never_replies_is_disconnected() {
        closeAsMicronautDoes();

        connection.advanceTimeBy(CloseHandshake.TIMEOUT_SECONDS, TimeUnit.SECONDS);
        connection.runScheduledPendingTasks();

        assertThat(connection.isOpen()).isFalse();
    }

    private void closeAsMicronautDoes() {
        connection.writeOutbound(new CloseWebSocketFrame(1008, "refused"));
        connection.pipeline().close();
    }
}
