package dev.warren.spring.boot;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;
import org.springframework.boot.ssl.SslBundle;

/** A broker in a container. It overrides the address and credentials in {@code spring.rabbitmq.*}. */
interface ServiceConnectionDetails extends ConnectionDetails {

    RabbitAddress address();

    @Nullable
    SslBundle sslBundle();
}
