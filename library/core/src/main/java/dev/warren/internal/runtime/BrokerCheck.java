package dev.warren.internal.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.PossibleAuthenticationFailureException;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.runtime.Probes.Reply;
import dev.warren.internal.support.Participant;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;

/** Checks the login, the permissions, and that the exchanges and queues exist or can be declared. */
final class BrokerCheck {
    static final String UNAVAILABLE = "BROKER_UNAVAILABLE";
    static final String PERMISSION = "BROKER_PERMISSION";

    private static final String MISSING = "BROKER_TOPOLOGY";

    private final Deployment deployment;
    private final Participant service;
    private final Topology topology;
    private final Probes probes;
    private final Findings findings;
    private final Set<String> missing = new TreeSet<>();

    private BrokerCheck(Deployment deployment, Topology topology, Probes probes, Findings findings) {
        this.deployment = deployment;
        this.service = deployment.service();
        this.topology = topology;
        this.probes = probes;
        this.findings = findings;
    }

    /** @param onlyOwnQueues whether to check only what the service cannot work without */
    static void run(Deployment deployment, boolean onlyOwnQueues, Findings findings) throws IOException {
        var topology = Topology.of(deployment);
        Probes probes;
        try {
            probes = new Probes(deployment.connect(deployment.service().name() + " checks"));
        } catch (IOException | TimeoutException e) {
            findings.add(UNAVAILABLE, describe(deployment, e));
            return;
        }
        try {
            var check = new BrokerCheck(deployment, topology, probes, findings);
            if (onlyOwnQueues) {
                check.ownQueues();
            } else {
                check.existence();
                check.bindings();
                check.reading();
                // Last, because a broker with an alarm blocks a connection that publishes.
                check.writing();
            }
        } finally {
            probes.close();
        }
    }

    private static String describe(Deployment deployment, Exception e) {
        String user = deployment.broker().getUsername();
        if (e instanceof PossibleAuthenticationFailureException) {
            return "the broker rejected the login of user %s. Correct the user name or the password".formatted(user);
        }
        if (Failures.deepest(e) instanceof ShutdownSignalException closed
                && closed.getReason() instanceof AMQP.Connection.Close close) {
            return ("user %s cannot open the virtual host %s (%s). Check that it exists, that the user has permissions"
                            + " in it, and that no connection limit is reached")
                    .formatted(user, deployment.broker().getVirtualHost(), close.getReplyText());
        }
        return "cannot connect to the broker at %s (%s). Check the address, the network and the TLS settings"
                .formatted(deployment.nodes(), Findings.reason(e));
    }

    private void ownQueues() throws IOException {
        for (var entry : service.queues().entrySet()) {
            String queue = entry.getKey();
            if (declares() && probes.findQueue(queue).isMissing()) {
                require(probes.declareQueue(queue), "declare the missing queue " + queue, "configure on it");
            }
            // The broker logs an error for the probe that consumes. The other one needs read on the same name.
            if (!entry.getValue().isEmpty() && probes.bind(queue, queue).isRefused()) {
                read(queue);
            }
        }
    }

    private void existence() throws IOException {
        for (String exchange : topology.exchanges()) {
            if (isMissing("exchange " + exchange, probes.findExchange(exchange)) && declares()) {
                require(probes.declareExchange(exchange), "declare the exchange " + exchange, "configure on it");
            }
        }
        for (String queue : topology.queues()) {
            if (isMissing("queue " + queue, probes.findQueue(queue)) && declares()) {
                require(probes.declareQueue(queue), "declare the queue " + queue, "configure on it");
            }
        }
        if (!declares() && !missing.isEmpty()) {
            findings.add(
                    MISSING,
                    "the broker lacks %s. Import the output of definitions(vhost), or set messaging.topology.declare"
                            .formatted(String.join(", ", missing)));
        }
        for (String exchange : foreignExchanges()) {
            if (!exchange.isEmpty() && !topology.exchanges().contains(exchange)) {
                requireForeign("exchange " + exchange, probes.findExchange(exchange));
            }
        }
        for (String queue : service.routes().queues()) {
            if (!topology.queues().contains(queue) && !service.routes().isTemporary(queue)) {
                requireForeign("queue " + queue, probes.findQueue(queue));
            }
        }
    }

    private Set<String> foreignExchanges() {
        var exchanges = new TreeSet<String>();
        service.routes().destinations().forEach(it -> exchanges.add(it.exchange()));
        for (String queue : service.routes().queues()) {
            service.routes().bindings(queue).forEach(it -> exchanges.add(it.exchange()));
        }
        return exchanges;
    }

    private void requireForeign(String name, Reply found) {
        if (isMissing(name, found)) {
            findings.add(MISSING, "the %s does not exist, and Warren never declares it. Create it".formatted(name));
        }
    }

    private boolean isMissing(String name, Reply found) {
        if (found.isMissing()) {
            missing.add(name);
        } else if (found.code() != 0) {
            findings.notChecked("whether the %s exists".formatted(name), "the broker replied " + found.text());
        }
        return found.isMissing();
    }

    private void bindings() throws IOException {
        var pairs = new LinkedHashSet<List<String>>();
        for (JsonNode binding : topology.bindings()) {
            String queue = binding.path("destination").asText();
            String exchange = binding.path("source").asText();
            // The others are left to an administrator as long as nothing has to be declared.
            if ((declares() && !missing.isEmpty())
                    || (topology.needs("write", queue) && topology.needs("read", exchange))) {
                pairs.add(List.of(queue, exchange));
            }
        }
        for (String queue : service.routes().queues()) {
            service.routes().bindings(queue).forEach(it -> pairs.add(List.of(queue, it.exchange())));
        }
        // Each instance has an exclusive queue for the registry and one for replies.
        for (String exchange : List.of(Definitions.REGISTRY, Definitions.REPLIES)) {
            String queue = "%s.%s.*".formatted(exchange, service.name());
            require(probes.declareQueue(queue), "declare the queues " + queue, "configure on them");
            pairs.add(List.of(queue, exchange));
        }
        for (var pair : pairs) {
            requireForAnyKey(
                    probes.bind(pair.getFirst(), pair.getLast()),
                    "bind the queue %s to the exchange %s".formatted(pair.getFirst(), pair.getLast()),
                    "write on the queue and read on the exchange");
        }
    }

    private void reading() throws IOException {
        var queues = new TreeSet<>(topology.queues());
        queues.addAll(service.routes().queues());
        for (String queue : queues) {
            if (topology.needs("read", queue)) {
                read(queue);
            }
        }
    }

    private void read(String queue) throws IOException {
        require(probes.consume(queue), "read the queue " + queue, "read on it");
    }

    private void writing() throws IOException {
        var exchanges = new TreeSet<String>();
        topology.exchanges().stream().filter(it -> topology.needs("write", it)).forEach(exchanges::add);
        service.routes().destinations().forEach(it -> exchanges.add(it.exchange()));
        for (var published : service.routes().publications().entrySet()) {
            if (published.getValue().destination() == null) {
                String type = published.getKey();
                String exchange = service.exchange(type);
                exchanges.remove(exchange);
                Reply reply = probes.publish(exchange, type);
                String what = reply.isRefusedForKey() ? "publish " + type : "publish";
                require(reply, what + " to the exchange " + exchange, "write on it");
            }
        }
        for (String exchange : exchanges) {
            String name = exchange.isEmpty() ? "amq.default" : exchange;
            requireForAnyKey(probes.publish(exchange, ""), "publish to the exchange " + name, "write on it");
        }
    }

    private void requireForAnyKey(Reply reply, String action, String permission) {
        if (reply.isRefusedForKey()) {
            findings.notChecked("the permission to " + action, "topic permissions restrict its routing keys");
        } else {
            require(reply, action, permission);
        }
    }

    private void require(Reply reply, String action, String permission) {
        if (reply.isRefused()) {
            findings.add(
                    PERMISSION,
                    "user %s may not %s (%s). Grant the permission %s"
                            .formatted(deployment.broker().getUsername(), action, reply.text(), permission));
        }
    }

    private boolean declares() {
        return deployment.topologySettings().declare();
    }
}
