package dev.warren.local;

import java.net.URI;

/**
 * An isolated RabbitMQ virtual host on the shared {@link TestBroker}, created by {@link TestBroker#freshVhost}. It is
 * deleted when it is closed or the JVM exits. Instances are immutable.
 *
 * @since 0.1.0
 */
public record TestVhost(String name, TestBroker broker) implements AutoCloseable {

    public String host() {
        return broker.host();
    }

    public int port() {
        return broker.port();
    }

    /** Returns a broker user that has all permissions on the virtual host. */
    public String user() {
        return broker.admin().user();
    }

    public String password() {
        return broker.admin().password();
    }

    /** Returns the connection URI, in the form {@code amqp://user:password@host:port/vhost}. */
    public URI amqpUri() {
        return URI.create("amqp://" + RabbitAdmin.encoded(user()) + ":" + RabbitAdmin.encoded(password()) + "@" + host()
                + ":" + port() + "/" + RabbitAdmin.encoded(name));
    }

    /** Returns a client for the broker's management API. */
    public RabbitAdmin admin() {
        return broker.admin();
    }

    /** Deletes the virtual host with its exchanges, queues and messages, and closes its connections. */
    @Override
    public void close() {
        if (!isOnOldestBrokerOfBuild()) {
            broker.admin().deleteVhost(name);
        }
    }

    /**
     * On RabbitMQ 3.10, a deletion can crash {@code rabbit_fifo_dlx_sup}, which stops the retry queues of all virtual
     * hosts. Warren's own build runs few tests on that broker, and {@code WithTestBroker} deletes the whole node.
     */
    private boolean isOnOldestBrokerOfBuild() {
        String oldest = System.getenv("WARREN_TEST_OLDEST_AMQP_URI");
        return oldest != null && oldest.endsWith("@" + host() + ":" + port());
    }
}
