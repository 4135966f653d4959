package dev.warren.spring.boot;

import com.rabbitmq.client.ConnectionFactory;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.rabbit.connection.AbstractConnectionFactory.AddressShuffleMode;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.connection.RabbitConnectionFactoryBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.io.ResourceLoader;
import org.springframework.util.StringUtils;
import org.springframework.util.unit.DataSize;

/** The connection properties below {@code spring.rabbitmq}, with Spring Boot's defaults. */
record RabbitSettings(
        @DefaultValue("localhost") String host,
        @Nullable Integer port,
        @DefaultValue("guest") String username,
        @DefaultValue("guest") String password,
        @DefaultValue("/") String virtualHost,
        @DefaultValue List<String> addresses,
        @DefaultValue("none") AddressShuffleMode addressShuffleMode,

        @DefaultValue("60") @DurationUnit(ChronoUnit.SECONDS)
        Duration requestedHeartbeat,

        @DefaultValue("2047") int requestedChannelMax,
        @DefaultValue("60s") Duration connectionTimeout,
        @DefaultValue("10m") Duration channelRpcTimeout,
        @DefaultValue("64MB") DataSize maxInboundMessageBodySize,
        @DefaultValue Ssl ssl) {

    record Ssl(
            boolean enabled,
            @Nullable String bundle,
            @Nullable String algorithm,
            @Nullable String keyStore,
            @DefaultValue("PKCS12") String keyStoreType,
            @Nullable String keyStorePassword,
            @DefaultValue("SunX509") String keyStoreAlgorithm,
            @Nullable String trustStore,
            @DefaultValue("JKS") String trustStoreType,
            @Nullable String trustStorePassword,
            @DefaultValue("SunX509") String trustStoreAlgorithm,
            @DefaultValue("true") boolean validateServerCertificate,
            @DefaultValue("true") boolean verifyHostname) {}

    /** Does not connect. The first address decides the credentials, the virtual host and TLS, as in Spring Boot. */
    CachingConnectionFactory connectionFactory(
            ResourceLoader resources, ObjectProvider<SslBundles> bundles, @Nullable ServiceConnectionDetails container)
            throws Exception {
        var nodes = container == null ? nodes() : List.of(container.address());
        var first = nodes.getFirst();
        String bundle = StringUtils.hasLength(ssl.bundle()) ? ssl.bundle() : null;
        boolean secureByDefault = ssl.enabled() || bundle != null;
        SslBundle ofContainer = container == null ? null : container.sslBundle();

        ConnectionFactory client;
        if (!first.isSecure(secureByDefault)) {
            client = new ConnectionFactory();
        } else if (ofContainer != null) {
            client = withBundle(ofContainer);
        } else {
            client = bundle == null
                    ? withStores(resources)
                    : withBundle(bundles.getObject().getBundle(bundle));
        }
        client.setAutomaticRecoveryEnabled(false);
        client.setHost(first.host());
        client.setPort(first.node(secureByDefault).getPort());
        client.setUsername(first.username() == null ? username : first.username());
        client.setPassword(first.password() == null ? password : first.password());
        client.setVirtualHost(first.virtualHost() == null ? virtualHost : first.virtualHost());
        client.setRequestedHeartbeat(Math.toIntExact(requestedHeartbeat.toSeconds()));
        client.setRequestedChannelMax(requestedChannelMax);
        client.setConnectionTimeout(Math.toIntExact(connectionTimeout.toMillis()));
        client.setChannelRpcTimeout(Math.toIntExact(channelRpcTimeout.toMillis()));
        client.setMaxInboundMessageBodySize(Math.toIntExact(maxInboundMessageBodySize.toBytes()));

        var factory = new CachingConnectionFactory(client);
        factory.setAddresses(
                nodes.stream().map(it -> it.node(secureByDefault).toString()).collect(Collectors.joining(",")));
        factory.setAddressShuffleMode(addressShuffleMode);
        return factory;
    }

    private List<RabbitAddress> nodes() {
        if (!addresses.isEmpty()) {
            return addresses.stream().map(RabbitAddress::parse).toList();
        }
        if (host.contains(",")) {
            throw new IllegalArgumentException(
                    "spring.rabbitmq.host must be one host but was %s. Use spring.rabbitmq.addresses for several"
                            .formatted(host));
        }
        String bracketed = host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
        return List.of(new RabbitAddress(null, null, null, bracketed, port, null));
    }

    // Spring AMQP 4.2 deprecates the switch for host names, but earlier versions need it.
    @SuppressWarnings({"deprecation", "removal"})
    private ConnectionFactory withStores(ResourceLoader resources) throws Exception {
        var factory = new RabbitConnectionFactoryBean();
        factory.setResourceLoader(resources);
        factory.setUseSSL(true);
        Optional.ofNullable(ssl.algorithm()).ifPresent(factory::setSslAlgorithm);
        Optional.ofNullable(ssl.keyStore()).ifPresent(factory::setKeyStore);
        Optional.ofNullable(ssl.keyStorePassword()).ifPresent(factory::setKeyStorePassphrase);
        factory.setKeyStoreType(ssl.keyStoreType());
        factory.setKeyStoreAlgorithm(ssl.keyStoreAlgorithm());
        Optional.ofNullable(ssl.trustStore()).ifPresent(factory::setTrustStore);
        Optional.ofNullable(ssl.trustStorePassword()).ifPresent(factory::setTrustStorePassphrase);
        factory.setTrustStoreType(ssl.trustStoreType());
        factory.setTrustStoreAlgorithm(ssl.trustStoreAlgorithm());
        factory.setSkipServerCertificateValidation(!ssl.validateServerCertificate());
        factory.setEnableHostnameVerification(ssl.verifyHostname());
        factory.afterPropertiesSet();
        return factory.getRabbitConnectionFactory();
    }

    private ConnectionFactory withBundle(SslBundle bundle) {
        var client = new ConnectionFactory();
        client.useSslProtocol(bundle.createSslContext());
        if (ssl.verifyHostname()) {
            client.enableHostnameVerification();
        }
        var options = bundle.getOptions();
        client.setSocketConfigurator(client.getSocketConfigurator().andThen(socket -> {
            if (socket instanceof SSLSocket secure) {
                Optional.ofNullable(options.getCiphers()).ifPresent(secure::setEnabledCipherSuites);
                Optional.ofNullable(options.getEnabledProtocols()).ifPresent(secure::setEnabledProtocols);
            }
        }));
        return client;
    }

    /** Leaves out the passwords. */
    @Override
    public String toString() {
        return "spring.rabbitmq";
    }
}
