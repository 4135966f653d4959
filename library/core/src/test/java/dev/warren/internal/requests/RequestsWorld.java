package dev.warren.internal.requests;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.module.SimpleModule;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.amqp.BrokerConnections;
import dev.warren.internal.amqp.Connections;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.support.Participant;
import dev.warren.local.TestBroker;
import dev.warren.local.TestVhost;
import dev.warren.messaging.requests.Answer;
import dev.warren.messaging.requests.Formats;
import dev.warren.messaging.requests.Handler;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A vhost with somebody who asks and somebody who adds, as many instances of each as a test wants. Used by one test thread. */
public final class RequestsWorld implements AutoCloseable {

    static final Participant ASKER = new Participant("asker-service", "asker", Set.of());
    static final Participant ADDER = new Participant("adder-service", "adder", Set.of(), Set.of(Sum.REQUEST.name()));

    public final TestVhost vhost = TestBroker.freshVhost();
    final Formats formats = new Formats(new SimpleModule());
    private final List<AutoCloseable> parts = new ArrayList<>();
    private final ConnectionFactory factory = new ConnectionFactory();
    private final Connection connection;
    public final Channel wire;

    public RequestsWorld() throws Exception {
        vhost.admin().importDefinitions(Definitions.of(vhost.name(), List.of(ASKER, ADDER), Set.of(), Set.of()));
        factory.setUri(vhost.amqpUri());
        factory.setAutomaticRecoveryEnabled(false);
        connection = factory.newConnection("the test");
        wire = connection.createChannel();
    }

    private BrokerConnections links() {
        var links = new BrokerConnections(link("publishes"), link("consumes"));
        links.publishing().start();
        links.consuming().start();
        return links;
    }

    private ReconnectingConnection link(String name) {
        return new ReconnectingConnection(name, it -> Connections.open(factory, it));
    }

    /** Somebody who may await so many answers at a time; ready to ask. */
    public Asker asker(int outstanding) {
        var links = links();
        var requests = new RequestClient(
                ASKER.name(), links.publishing(), formats, new RequestSettings(outstanding, 1), Tracing.none());
        var meters = new SimpleMeterRegistry();
        requests.measure(meters);
        requests.start();
        await().until(requests::isOpen);
        return with(new Asker(requests, links, meters));
    }

    public record Asker(RequestClient requests, BrokerConnections links, MeterRegistry meters)
            implements AutoCloseable {

        /** How many requests have ended so. */
        public long ended(String outcome) {
            return meters.find("warren.requests").tag("outcome", outcome).timers().stream()
                    .mapToLong(Timer::count)
                    .sum();
        }

        public int outstanding() {
            return (int) meters.get("warren.requests.outstanding").gauge().value();
        }

        public long late() {
            return (long) meters.get("warren.requests.late").functionCounter().count();
        }

        /** Without a word, as a crash would. */
        public void loseConnection() {
            links.publishing().current().orElseThrow().abort();
        }

        @Override
        public void close() {
            requests.close();
            links.publishing().close();
            links.consuming().close();
        }
    }

    /** One more instance that answers; takes requests already. */
    public Adder adder(int concurrency, Handler<Sum, Sum.Total> handler) {
        var links = links();
        var answering = new RequestServer(
                ADDER,
                links,
                formats,
                List.of(new Answer<>(Sum.REQUEST, handler)),
                new RequestSettings(1, concurrency),
                Tracing.none());
        answering.start();
        // Replies leave on the other connection, and are dropped while it is not open.
        await().until(() -> answering.problem() == null && links.publishing().problem() == null);
        return with(new Adder(answering, links));
    }

    public record Adder(RequestServer answering, BrokerConnections links) implements AutoCloseable {

        /** Both connections at once and for good, as a crash would. */
        public void die() {
            links.consuming().close();
            links.publishing().close();
        }

        @Override
        public void close() throws InterruptedException {
            answering.close();
            die();
        }
    }

    private <T extends AutoCloseable> T with(T part) {
        parts.add(part);
        return part;
    }

    /** Ends all who ask and answer. */
    public void clear() throws Exception {
        for (AutoCloseable part : parts) {
            part.close();
        }
        parts.clear();
    }

    /** Messages that wait in a queue. */
    public int waiting(String queue) throws IOException {
        return wire.queueDeclarePassive(queue).getMessageCount();
    }

    @Override
    public void close() throws Exception {
        clear();
        connection.abort();
        vhost.close();
    }
}
