package dev.warren.notifications.mail;

import static dev.warren.notifications.Infrastructure.newOrder;
import static dev.warren.notifications.Infrastructure.newUser;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.local.Await;
import dev.warren.notifications.Infrastructure;
import dev.warren.notifications.NotificationService;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An email that starts late in a shutdown is not recorded, so it would be sent again after the next start. */
@Tag("slow")
class ShutdownIT {

    private static final int CONNECTIONS = 2;
    private static final int EMAILS = 10;

    @AutoClose
    private final ScriptedMailServer server = new ScriptedMailServer().answers(".", ScriptedMailServer.SAYS_NOTHING);

    @AutoClose
    private final Infrastructure surroundings = new Infrastructure();

    @Test
    void emails_that_wait_for_a_connection_are_not_started_during_a_shutdown() throws Exception {
        var service = surroundings.startService(
                Map.of("notifications.smtp.port", server.port(), "notifications.smtp.connections", CONNECTIONS));
        var pending =
                service.bean(MeterRegistry.class).get("warren.effects.pending").gauge();
        var user = newUser();
        surroundings.register(user, "Ada");
        for (int i = 0; i < EMAILS; i++) {
            surroundings.confirm(newOrder(), user);
        }
        await().until(() -> server.mails().size() == CONNECTIONS && pending.value() == EMAILS);

        var factory = new ConnectionFactory();
        factory.setUri(surroundings.vhost().amqpUri());
        try (var connection = factory.newConnection();
                var channel = connection.createChannel()) {
            var stopped = CompletableFuture.runAsync(service::close);
            await().until(() -> channel.consumerCount(
                            NotificationService.DESCRIPTION.participant().queue())
                    == 0);
            server.answersKindly();
            server.hangUp();
            assertThat(stopped).succeedsWithin(Await.LIMIT);
        }

        assertThat(server.mails()).hasSize(CONNECTIONS);
        assertThat(surroundings.count("notifications where status = 'SENDING'")).isEqualTo(EMAILS);
    }
}
