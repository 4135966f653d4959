package dev.warren.notifications.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.notifications.domain.NotificationSettings.SmtpSettings;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings.Login;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings.Tls;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SmtpSettingsTest {

    private static SmtpSettings smtp(String host, @Nullable Tls tls, @Nullable Integer connections) {
        return new SmtpSettings(host, 25, null, connections, tls, null, null, null, null, Login.PASSWORD);
    }

    @Test
    void a_remote_server_needs_a_choice_of_encryption() {
        assertThatThrownBy(() -> smtp("relay.example.com", null, null))
                .hasMessageContainingAll("SMTP_TLS:", "relay.example.com", "NOTIFICATIONS_SMTP_TLS");
    }

    @ParameterizedTest
    @CsvSource({"LocalHost,", "127.0.0.1,", "::1,", "relay.example.com, NONE"})
    void emails_are_unencrypted_only_on_this_machine_or_by_choice(String host, @Nullable Tls tls) {
        assertThatCode(() -> smtp(host, tls, null)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({"smtp.example.com, , 8", "SMTP.Office365.com, , 1", "smtp.office365.com, 3, 3"})
    void the_default_number_of_connections_fits_the_server(String host, @Nullable Integer set, int expected) {
        assertThat(smtp(host, Tls.STARTTLS, set).maxConnections()).isEqualTo(expected);
    }
}
