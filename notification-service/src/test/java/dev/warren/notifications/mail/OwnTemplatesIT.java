package dev.warren.notifications.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.local.ReceivedMail;
import dev.warren.notifications.Surroundings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class OwnTemplatesIT {

    @Test
    void the_service_sends_the_templates_that_the_setting_names(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("order-confirmed.subject.txt"), "Schön, {name}!");
        try (var surroundings = new Surroundings()) {
            surroundings.startService(Map.of("notifications.templates", folder.toString()));
            OrderId order = Surroundings.newOrder();
            UserId user = Surroundings.newUser();
            surroundings.register(user, "Ada");
            surroundings.confirm(order, user);
            surroundings.awaitEvents(order, 1);

            assertThat(surroundings.mailsTo(user)).map(ReceivedMail::subject).containsExactly("Schön, Ada!");
        }
    }
}
