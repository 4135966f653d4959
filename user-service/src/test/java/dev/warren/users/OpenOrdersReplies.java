package dev.warren.users;

import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.events.Catalogue;
import dev.warren.events.ContractModule;
import dev.warren.events.EventContract;
import dev.warren.events.RequestType;
import dev.warren.events.Search.Hits;
import dev.warren.events.UserLookup;
import dev.warren.internal.amqp.BrokerConnections;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.requests.RequestServer;
import dev.warren.internal.requests.RequestSettings;
import dev.warren.internal.support.Participant;
import dev.warren.local.TestVhost;
import dev.warren.messaging.requests.Answer;
import dev.warren.messaging.requests.Formats;
import java.util.List;
import java.util.UUID;

/** Replies in place of order-service or payment-service, on a real broker, with the same open orders for every user. */
public final class OpenOrdersReplies implements AutoCloseable {

    private final BrokerConnections links;
    private final RequestServer answering;

    private OpenOrdersReplies(TestVhost vhost, Participant service, RequestType<UserLookup, Hits> type, UUID... open) {
        links = new BrokerConnections(link(vhost), link(vhost));
        links.publishing().start();
        links.consuming().start();
        answering = new RequestServer(
                service,
                links,
                new Formats(ContractModule.forEvents()),
                List.of(new Answer<>(EventContract.request(type), user -> new Hits(List.of(open)))),
                new RequestSettings(1, 4),
                Tracing.none());
        answering.start();
        await().until(() -> answering.problem() == null && links.publishing().problem() == null);
    }

    public static OpenOrdersReplies ofOrderService(TestVhost vhost, UUID... open) {
        return new OpenOrdersReplies(vhost, Infrastructure.ORDERS, Catalogue.OPEN_ORDERS, open);
    }

    public static OpenOrdersReplies ofPaymentService(TestVhost vhost, UUID... open) {
        return new OpenOrdersReplies(vhost, Infrastructure.PAYMENTS, Catalogue.OPEN_PAYMENTS, open);
    }

    private static ReconnectingConnection link(TestVhost vhost) {
        var factory = new ConnectionFactory();
        factory.setHost(vhost.host());
        factory.setPort(vhost.port());
        factory.setVirtualHost(vhost.name());
        factory.setUsername(vhost.user());
        factory.setPassword(vhost.password());
        factory.setAutomaticRecoveryEnabled(false);
        return new ReconnectingConnection("open orders", factory::newConnection);
    }

    @Override
    public void close() throws InterruptedException {
        answering.close();
        links.publishing().close();
        links.consuming().close();
    }
}
