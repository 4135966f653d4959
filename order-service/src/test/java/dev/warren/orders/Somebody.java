package dev.warren.orders;

import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.events.Catalogue;
import dev.warren.events.ContractModule;
import dev.warren.events.RequestType;
import dev.warren.internal.amqp.BrokerConnections;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.requests.RequestServer;
import dev.warren.internal.requests.RequestSettings;
import dev.warren.internal.support.Participant;
import dev.warren.local.TestVhost;
import dev.warren.messaging.requests.Answer;
import dev.warren.messaging.requests.Formats;
import dev.warren.messaging.requests.Handler;
import dev.warren.messaging.requests.Request;
import java.util.List;
import java.util.Set;

/** Answers another service's requests as a test wants, on a real broker. */
public final class Somebody implements AutoCloseable {

    static final Participant INSTEAD_OF_USER_SERVICE = new Participant(
            "user-service",
            "user",
            Set.of(),
            Set.of(
                    Catalogue.USER_LOOKUP.name(),
                    Catalogue.USER_SEARCH.name(),
                    Catalogue.ADDRESS_STORE.name(),
                    Catalogue.ADDRESS_LOOKUP.name()));

    static final Participant INSTEAD_OF_PAYMENT_SERVICE =
            new Participant("payment-service", "payment", Set.of(), Set.of(Catalogue.PAYMENT_HOLDS.name()));

    private final BrokerConnections links;
    private final RequestServer answering;

    private Somebody(BrokerConnections links, RequestServer answering) {
        this.links = links;
        this.answering = answering;
    }

    static <Q, A> Somebody on(TestVhost vhost, RequestType<Q, A> type, Handler<Q, A> handler) {
        return on(vhost, List.of(answer(type, handler)));
    }

    static <Q, A> Answer<Q, A> answer(RequestType<Q, A> type, Handler<Q, A> handler) {
        return new Answer<>(new Request<>(type.name(), type.question(), type.answer()), handler);
    }

    /** The requests of one service share a queue, so one server must answer all that a test sends. */
    static Somebody on(TestVhost vhost, List<Answer<?, ?>> answers) {
        var links = new BrokerConnections(link(vhost), link(vhost));
        links.publishing().start();
        links.consuming().start();
        List<String> names = answers.stream().map(it -> it.request().name()).toList();
        String noun = names.getFirst().substring(0, names.getFirst().indexOf('.'));
        var answering = new RequestServer(
                new Participant(noun + "-service", noun, Set.of(), Set.copyOf(names)),
                links,
                new Formats(ContractModule.forEvents()),
                answers,
                new RequestSettings(1, 4),
                Tracing.none());
        answering.start();
        await().until(() -> answering.problem() == null && links.publishing().problem() == null);
        return new Somebody(links, answering);
    }

    private static ReconnectingConnection link(TestVhost vhost) {
        var factory = new ConnectionFactory();
        factory.setHost(vhost.host());
        factory.setPort(vhost.port());
        factory.setVirtualHost(vhost.name());
        factory.setUsername(vhost.user());
        factory.setPassword(vhost.password());
        factory.setAutomaticRecoveryEnabled(false);
        return new ReconnectingConnection("somebody", factory::newConnection);
    }

    @Override
    public void close() throws InterruptedException {
        answering.close();
        links.publishing().close();
        links.consuming().close();
    }
}
