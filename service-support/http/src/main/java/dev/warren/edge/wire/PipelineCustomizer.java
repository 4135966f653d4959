package dev.warren.edge.wire;

import io.micronaut.context.event.BeanCreatedEvent;
import io.micronaut.context.event.BeanCreatedEventListener;
import io.micronaut.http.server.netty.NettyServerCustomizer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A bean that adds handlers to the server's pipeline: that of each HTTP/1 connection, and of each HTTP/2 stream. */
public abstract class PipelineCustomizer implements BeanCreatedEventListener<NettyServerCustomizer.Registry> {

    protected abstract void customize(ChannelPipeline pipeline);

    @Override
    public final NettyServerCustomizer.Registry onCreated(BeanCreatedEvent<NettyServerCustomizer.Registry> event) {
        event.getBean().register(new ForChannel(this, null));
        return event.getBean();
    }

    private record ForChannel(
            PipelineCustomizer bean, @Nullable Channel channel) implements NettyServerCustomizer {

        @Override
        public NettyServerCustomizer specializeForChannel(Channel child, ChannelRole role) {
            return new ForChannel(bean, child);
        }

        @Override
        public void onStreamPipelineBuilt() {
            bean.customize(Objects.requireNonNull(channel).pipeline());
        }
    }
}
