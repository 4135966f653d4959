package dev.warren.spring.trips;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.local.RabbitAdmin;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.spring.WarrenTester;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@WithBrokerAndDatabase
class DeploymentCheckIT {

    @Test
    void a_disabled_application_is_checked_against_another_database_and_broker(DataSource production, TestVhost vhost) {
        String brokerUri = vhost.amqpUri().toString();
        TripsTest.withSagas()
                .withPropertyValues(
                        "spring.application.name=agency",
                        "messaging.management-uri=" + vhost.admin().uri())
                .run(context -> {
                    WarrenTester warren = context.getBean(WarrenTester.class);

                    List<String> problems =
                            warren.check(service -> service.database(production).broker(brokerUri));

                    assertThat(problems).isEmpty();

                    vhost.admin()
                            .put(
                                    "policies/%s/tidy".formatted(vhost.name()),
                                    Map.of("pattern", "trip", "definition", Map.of("expires", 600_000)));
                    assertThat(warren.check(
                                    service -> service.database(production).broker(brokerUri)))
                            .singleElement()
                            .asString()
                            .contains("QUEUE_EXPIRY", "agency.handler.");
                });
    }

    @Test
    void the_management_uri_may_have_a_percent_encoded_login(DataSource production, TestVhost vhost) {
        String user = vhost.name() + "@acme";
        var admin = vhost.admin();
        admin.putUser(user, "p/ä,+%", "management");
        try {
            admin.grant(user, vhost.name(), "", "", "");
            String login = "//%s:%s@".formatted(RabbitAdmin.encoded(user), RabbitAdmin.encoded("p/ä,+%"));
            TripsTest.withSagas()
                    .withPropertyValues(
                            "spring.application.name=agency",
                            "messaging.management-uri=" + admin.uri().toString().replace("//", login))
                    .run(context -> assertThat(context.getBean(WarrenTester.class)
                                    .check(service -> service.database(production)
                                            .broker(vhost.amqpUri().toString())))
                            .isEmpty());
        } finally {
            admin.deleteUser(user);
        }
    }

    @Test
    void an_invalid_management_uri_is_refused_without_its_password() {
        TripsTest.withSagas()
                .withPropertyValues("spring.application.name=agency", "messaging.management-uri=://me:hidden^@broker")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("messaging.management-uri must have the form")
                        .hasMessageNotContaining("hidden"));
    }

    @Test
    void the_check_needs_the_name_from_which_the_queues_follow() {
        TripsTest.withSagas()
                .run(context -> assertThatThrownBy(
                                () -> context.getBean(WarrenTester.class).check(service -> {}))
                        .hasMessageContaining("spring.application.name must be set"));
    }
}
