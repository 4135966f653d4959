package dev.warren.notifications.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.notifications.Infrastructure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class OwnTemplatesIT {

    @Test
    void the_service_sends_the_templates_that_the_setting_names_and_a_name_stays_text(@TempDir Path folder)
            throws Exception {
        Files.writeString(folder.resolve("order-confirmed.subject.txt"), "Thanks, {name} for {total} ");
        try (var surroundings = new Infrastructure()) {
            surroundings.startService(
                    Map.of("notifications.templates", folder.toString(), "notifications.locale", "en-IE"));
            OrderId order = Infrastructure.newOrder();
            UserId user = Infrastructure.newUser();
            surroundings.register(user, "=?UTF-8?Q?Ada?=");
            surroundings.confirm(order, user);
            surroundings.awaitEvents(order, 1);

            assertThat(surroundings.mailsTo(user))
                    .map(it -> it.subject().replace("\u200B", ""))
                    .containsExactly("Thanks, =?UTF-8?Q?Ada?= for €42.50");
        }
    }
}
