package dev.warren.edge.gateway;

import io.micronaut.http.ByteBodyHttpResponse;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.netty.channel.ChannelPipelineCustomizer;
import io.netty.channel.Channel;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The connection on which an answer comes. The client reads an answer that nobody wants to its end, to use the connection again; a stream has
 * no end, so its owner would never learn that the caller has left.
 *
 * @param reader what reads this answer; once that is another, the connection is somebody else's
 */
record Upstream(Channel channel, @Nullable Object reader) {
    private static final String READER = ChannelPipelineCustomizer.HANDLER_MICRONAUT_HTTP_RESPONSE;
    /** Where the client notes it on a request that it has sent. */
    private static final String CHANNEL = "netty_channel";

    /** Empty until the client has a connection for the request. */
    static Optional<Channel> channel(HttpRequest<?> sent) {
        return sent.getAttribute(CHANNEL, Channel.class);
    }

    /** To be called as the answer begins. */
    static void note(HttpRequest<?> sent, HttpResponse<?> answer) {
        channel(sent)
                .ifPresent(it -> answer.setAttribute(
                        CHANNEL, new Upstream(it, it.pipeline().get(READER))));
    }

    /** Nobody reads the rest of it: hangs up, unless all of it has come. */
    static void drop(ByteBodyHttpResponse<?> answer) {
        answer.close();
        answer.getAttribute(CHANNEL, Upstream.class)
                .ifPresent(it -> it.channel.eventLoop().execute(it::hangUp));
    }

    private void hangUp() {
        if (reader != null && reader.equals(channel.pipeline().get(READER))) {
            channel.close();
        }
    }
}
