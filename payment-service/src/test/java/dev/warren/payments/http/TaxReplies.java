package dev.warren.payments.http;

import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.events.Catalogue;
import dev.warren.events.ContractModule;
import dev.warren.events.EventContract;
import dev.warren.events.OrderTaxes;
import dev.warren.events.OrderTaxes.OfOrder;
import dev.warren.internal.amqp.BrokerConnections;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.requests.RequestServer;
import dev.warren.internal.requests.RequestSettings;
import dev.warren.internal.support.Participant;
import dev.warren.local.TestVhost;
import dev.warren.local.internal.service.TestInfrastructure;
import dev.warren.messaging.requests.Answer;
import dev.warren.messaging.requests.Formats;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** Replies to requests for tax in place of order-service, on a real broker. */
final class TaxReplies implements AutoCloseable {

    private static final Participant SERVICE =
            new Participant("tax-service", "tax", Set.of(), Set.of(Catalogue.ORDER_TAXES.name()));

    private final BrokerConnections links;
    private final RequestServer server;

    TaxReplies(TestVhost vhost, Function<List<UUID>, List<OfOrder>> orders) {
        vhost.admin()
                .importDefinitions(TestInfrastructure.withoutUsers(
                        Definitions.of(vhost.name(), List.of(SERVICE), Set.of(), Set.of())));
        links = new BrokerConnections(link(vhost), link(vhost));
        links.publishing().start();
        links.consuming().start();
        server = new RequestServer(
                SERVICE,
                links,
                new Formats(ContractModule.forEvents()),
                List.of(new Answer<>(
                        EventContract.request(Catalogue.ORDER_TAXES),
                        asked -> new OrderTaxes.Found(orders.apply(asked.orderIds())))),
                new RequestSettings(1, 4),
                Tracing.none());
        server.start();
        await().until(() -> server.problem() == null && links.publishing().problem() == null);
    }

    private static ReconnectingConnection link(TestVhost vhost) {
        var factory = new ConnectionFactory();
        factory.setHost(vhost.host());
        factory.setPort(vhost.port());
        factory.setVirtualHost(vhost.name());
        factory.setUsername(vhost.user());
        factory.setPassword(vhost.password());
        factory.setAutomaticRecoveryEnabled(false);
        return new ReconnectingConnection("tax replies", factory::newConnection);
    }

    @Override
    public void close() throws InterruptedException {
        server.close();
        links.publishing().close();
        links.consuming().close();
    }
}
