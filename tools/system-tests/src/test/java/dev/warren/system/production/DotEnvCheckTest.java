package dev.warren.system.production;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DotEnvCheckTest {

    @TempDir
    private Path checkout;

    @BeforeEach
    void link_the_tracked_files() throws IOException {
        for (String name : List.of("compose.yaml", "deploy")) {
            Files.createSymbolicLink(
                    checkout.resolve(name), Path.of("../..", name).toAbsolutePath());
        }
    }

    @Test
    void the_file_may_be_missing_and_may_have_variables_of_other_programs() throws IOException {
        assertThat(DotEnvCheck.problems(checkout)).isEmpty();
        assertThat(problems("""
                ORDERS_APPROVALS=stock
                PAYMENTS_PROVIDER=stripe
                WARREN_RABBITMQ_IMAGE=rabbitmq:4.3-management
                # ORDERS_UNKNOWN=1
                USER_ID=1000
                ORDERS_URL=http://localhost:8080
                """)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PAYMENT_PROVIDER",
                "payments_provider",
                "orders.cancellation-window",
                "ORDERS_APPROVERS",
                "NOTIFICATIONS_SMTP_HOST",
                "EDGE_SECURITY_SECRET",
                "RABBITMQ_HOST"
            })
    void a_setting_that_would_be_ignored_is_refused_without_its_value(String name) throws IOException {
        assertThat(problems("\uFEFFexport\t%s\t=hunter2\r\n".formatted(name)))
                .singleElement()
                .asString()
                .startsWith(name)
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"environment: [LOGGER_LEVELS_ROOT]", "environment:\n      LOGGER_LEVELS_ROOT:", "env_file: .env"
            })
    void an_override_file_can_pass_on_any_setting(String entry) throws IOException {
        assertThat(problems("LOGGER_LEVELS_ROOT=debug")).hasSize(1);

        Files.writeString(checkout.resolve("compose.override.yaml"), "services:\n  order-service:\n    " + entry);

        assertThat(DotEnvCheck.problems(checkout)).isEmpty();
        assertThat(problems("ORDER_APPROVALS=stock")).hasSize(1);
    }

    private List<String> problems(String dotEnv) throws IOException {
        Files.writeString(checkout.resolve(".env"), dotEnv);
        return DotEnvCheck.problems(checkout);
    }
}
