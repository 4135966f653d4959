package dev.warren.system.rig;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.recovery.MarkerQueue;
import dev.warren.internal.support.Participant;
import dev.warren.local.internal.system.Secrets;
import dev.warren.system.topology.DescribedService;
import dev.warren.system.topology.SystemTopology;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeoutException;

/** The user, rights and queues of a further service on a rig's broker, until it is closed. */
public record Guest(Rig rig, Participant service, String password) implements AutoCloseable {

    public static Guest on(Rig rig, Participant service) throws IOException {
        return on(rig, service, List.of());
    }

    /** Also binds the events that the service publishes to the journal. */
    public static Guest on(Rig rig, DescribedService service) throws IOException {
        return on(rig, service.participant(), List.of(service));
    }

    private static Guest on(Rig rig, Participant service, List<DescribedService> publishers) throws IOException {
        String password = Secrets.newPassword();
        String all = Definitions.of(
                rig.broker().vhost(),
                List.of(service),
                SystemTopology.publishedTypes(publishers),
                SystemTopology.personal());
        var definitions = (ObjectNode) new ObjectMapper().readTree(all);
        ((ObjectNode) definitions.withArray("users").get(0))
                .put("password_hash", Secrets.rabbitHash(password))
                .put("hashing_algorithm", Secrets.RABBIT_HASHING_ALGORITHM);
        rig.broker().admin().importDefinitions(definitions.toString());
        return new Guest(rig, service, password);
    }

    public String uri() {
        return "amqp://%s:%s@127.0.0.1:%s/%s"
                .formatted(
                        service.name(),
                        password,
                        rig.broker().port(),
                        rig.broker().vhost());
    }

    @Override
    public void close() throws IOException, TimeoutException {
        try (var connection = rig.broker().administrator().newConnection("a guest leaves");
                var channel = connection.createChannel()) {
            for (String queue : List.of(service.queue(), service.deadQueue(), service.requestQueue())) {
                channel.queueDelete(queue);
            }
            channel.queueDelete(MarkerQueue.name(service.name()));
            channel.exchangeDelete(MarkerQueue.name(service.name()));
            channel.exchangeDelete(service.ownExchange());
            channel.exchangeDelete(service.exchange());
        }
        rig.broker().admin().deleteUser(service.name());
    }
}
