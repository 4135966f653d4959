package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.service.TestInfrastructure;
import dev.warren.local.internal.system.Secrets;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code ./warren fixture} uses the broker of the running system, whose users have the names of the tested services. */
@Tag("slow")
class SharedBrokerUsersIT {

    @Test
    void the_definitions_of_a_tested_service_leave_the_password_of_its_broker_user_alone() {
        String user = "service-" + UUID.randomUUID();
        String password = Secrets.newPassword();
        try (var running = TestBroker.freshVhost()) {
            RabbitAdmin admin = running.admin();
            admin.putUser(user, password, "management");
            try (var tested = new TestInfrastructure(vhost -> """
                    {"users": [{"name": "%s", "password": "replaced", "tags": "management"}],
                     "queues": [{"name": "inbox", "vhost": "%s", "durable": true, "auto_delete": false, "arguments": {}}]}""".formatted(user, vhost))) {
                assertThat(tested.waiting("inbox")).isZero();
                assertThat(new RabbitAdmin(admin.uri(), user, password).admitsUs())
                        .as("the user can log in with its original password")
                        .isTrue();
            } finally {
                admin.deleteUser(user);
            }
        }
    }
}
