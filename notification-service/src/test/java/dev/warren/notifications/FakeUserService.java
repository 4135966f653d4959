package dev.warren.notifications;

import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.events.AddressLookup;
import dev.warren.events.Catalogue;
import dev.warren.events.ContractModule;
import dev.warren.events.EventContract;
import dev.warren.events.UserId;
import dev.warren.events.UserLookup;
import dev.warren.internal.amqp.BrokerConnections;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.requests.RequestServer;
import dev.warren.internal.requests.RequestSettings;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.requests.Answer;
import dev.warren.messaging.requests.Formats;
import dev.warren.messaging.requests.Handler;
import dev.warren.messaging.requests.RequestException;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.joda.money.Money;

/** Replies to the lookups of users and delivery addresses, on a real broker. */
final class FakeUserService implements AutoCloseable {

    static final Participant PARTICIPANT = new Participant(
            "user-service", "user", Set.of(), Set.of(Catalogue.USER_LOOKUP.name(), Catalogue.ADDRESS_LOOKUP.name()));

    private final BrokerConnections links;
    private final RequestServer answering;

    /** @param properties returns a property of the service under test */
    FakeUserService(
            UnaryOperator<String> properties,
            Handler<UserLookup, UserLookup.Found> users,
            Handler<AddressLookup, AddressLookup.Found> addresses) {
        var factory = new ConnectionFactory();
        factory.setHost(properties.apply("rabbitmq.host"));
        factory.setPort(Integer.parseInt(properties.apply("rabbitmq.port")));
        factory.setVirtualHost(properties.apply("rabbitmq.virtual-host"));
        factory.setUsername(properties.apply("rabbitmq.username"));
        factory.setPassword(properties.apply("rabbitmq.password"));
        factory.setAutomaticRecoveryEnabled(false);
        links = new BrokerConnections(
                new ReconnectingConnection("users", factory::newConnection),
                new ReconnectingConnection("users", factory::newConnection));
        links.publishing().start();
        links.consuming().start();
        answering = new RequestServer(
                PARTICIPANT,
                links,
                new Formats(ContractModule.forEvents()),
                List.of(
                        new Answer<>(EventContract.request(Catalogue.USER_LOOKUP), users),
                        new Answer<>(EventContract.request(Catalogue.ADDRESS_LOOKUP), addresses)),
                new RequestSettings(1, 4),
                Tracing.none());
        answering.start();
        await().until(() -> answering.problem() == null && links.publishing().problem() == null);
    }

    static UserLookup.Found found(UserId user, String name, String email) {
        Money zero = Money.parse("EUR 0");
        return new UserLookup.Found(user, name, email, new UserLookup.Credit(zero, zero, zero));
    }

    static RequestException notFound(UserId user) {
        return new RequestException(RequestException.Reason.NOT_FOUND, "there is no user " + user);
    }

    @Override
    public void close() {
        try {
            answering.close();
            links.publishing().close();
            links.consuming().close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while stopping the fake user-service", e);
        }
    }
}
