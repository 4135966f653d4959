package dev.warren.edge.discovery;

import dev.warren.messaging.registry.Instance;
import io.micronaut.context.BeanProvider;
import io.micronaut.context.event.BeanCreatedEvent;
import io.micronaut.context.event.BeanCreatedEventListener;
import io.micronaut.http.client.netty.NettyClientCustomizer;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import jakarta.inject.Singleton;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;

/**
 * Checks an instance's certificate against the name of its service, because addresses change and are rarely in a
 * certificate. A certificate for the address is accepted too.
 */
@Singleton
final class ServiceNames implements BeanCreatedEventListener<NettyClientCustomizer.Registry> {

    private final BeanProvider<LiveInstances> instances;
    private final Addresses addresses;

    ServiceNames(BeanProvider<LiveInstances> instances, Addresses addresses) {
        this.instances = instances;
        this.addresses = addresses;
    }

    @Override
    public NettyClientCustomizer.Registry onCreated(BeanCreatedEvent<NettyClientCustomizer.Registry> event) {
        event.getBean().register(new NettyClientCustomizer() {
            @Override
            public NettyClientCustomizer specializeForChannel(Channel channel, ChannelRole role) {
                return new NettyClientCustomizer() {
                    @Override
                    public void onInitialPipelineBuilt() {
                        SslHandler tls = channel.pipeline().get(SslHandler.class);
                        if (tls != null) {
                            name(tls.engine());
                        }
                    }
                };
            }
        });
        return event.getBean();
    }

    /** The JDK checks the certificate against this name, and only if that fails against the address. */
    private void name(SSLEngine engine) {
        instances.get().all().stream()
                .filter(it -> it.port() == engine.getPeerPort()
                        && addresses.of(it).getHost().equals(engine.getPeerHost()))
                .map(Instance::service)
                .findFirst()
                .ifPresent(service -> {
                    var parameters = engine.getSSLParameters();
                    parameters.setServerNames(List.of(new SNIHostName(service)));
                    engine.setSSLParameters(parameters);
                });
    }
}
