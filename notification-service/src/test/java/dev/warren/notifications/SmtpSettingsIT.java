package dev.warren.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.local.internal.system.Ports;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings.Login;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings.Tls;
import io.micronaut.context.ApplicationContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The mail server as it is set up from outside, with neither broker nor database there. */
@Tag("slow")
class SmtpSettingsIT {

    private static ApplicationContext started(Map<String, String> smtp) {
        int nobody = Ports.anyFree();
        var properties = new HashMap<String, Object>(Map.of(
                "rabbitmq.uri",
                "amqp://127.0.0.1:" + nobody,
                "datasources.default.url",
                "jdbc:postgresql://127.0.0.1:%s/notifications".formatted(nobody),
                "datasources.default.username",
                "notifications"));
        smtp.forEach((key, value) -> properties.put("notifications.smtp." + key, value));
        return ApplicationContext.run(properties);
    }

    @Test
    void every_setting_has_its_name() {
        try (var service = started(Map.of(
                "host", "smtp.example.com",
                "port", "587",
                "tls", "starttls",
                "username", "shop",
                "password-file", "/run/secrets/smtp",
                "login", "xoauth2",
                "connections", "8",
                "timeout", "5s"))) {
            assertThat(service.getBean(SmtpSettings.class))
                    .isEqualTo(new SmtpSettings(
                            "smtp.example.com",
                            587,
                            Duration.ofSeconds(5),
                            8,
                            Tls.STARTTLS,
                            null,
                            "shop",
                            null,
                            Path.of("/run/secrets/smtp"),
                            Login.XOAUTH2));
        }
    }

    @Test
    void a_service_that_would_show_a_password_to_everybody_does_not_start() {
        assertThatThrownBy(() -> started(
                        Map.of("host", "smtp.example.com", "tls", "none", "username", "shop", "password", "secret")))
                .hasStackTraceContaining(
                        "SMTP_PASSWORD_IN_CLEAR: notifications.smtp.tls must be starttls (port 587) or implicit (port 465)")
                .satisfies(refused -> assertThat(refused.toString()).doesNotContain("secret"));
    }
}
