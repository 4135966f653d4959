package dev.warren.notifications.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.fixtures.AccessMatrix;
import dev.warren.fixtures.AccessMatrix.Owners;
import dev.warren.fixtures.DocumentedAccess;
import dev.warren.local.internal.service.RunningService;
import dev.warren.notifications.Infrastructure;
import dev.warren.notifications.domain.Notice;
import dev.warren.notifications.domain.Topic;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.yaml.snakeyaml.Yaml;

/** Who may do what. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class AccessIT {

    @AutoClose
    private final Infrastructure surroundings = new Infrastructure();

    private final RunningService service = surroundings.startService(RunningService.SECURED);

    @Test
    void everybody_may_do_what_the_matrix_says_and_nothing_else() throws Exception {
        var ada = Infrastructure.newUser();
        var bob = Infrastructure.newUser();
        var adasOrder = Infrastructure.newOrder();
        var owners = new Owners(
                ada.toString(),
                confirmationOf(adasOrder, ada),
                bob.toString(),
                confirmationOf(Infrastructure.newOrder(), bob));

        assertThat(new AccessMatrix(service.uri(), owners)
                        .ownList("GET /notifications")
                        .andSupport()
                        .owners("GET /notifications/{id}/text", 200, null)
                        .andSupport()
                        .operators("POST /notifications/{id}/resend", "")
                        .andSupport()
                        .operators("POST /notifications/failed/resend?from=2020-01-01T00:00:00Z", "")
                        .ownFilter("GET /notifications?orderId=" + adasOrder)
                        .ownFilter("GET /notifications?userId=" + ada)
                        .violations(service.routes()))
                .isEmpty();
    }

    private String confirmationOf(OrderId order, UserId user) throws Exception {
        surroundings.register(user, "somebody");
        surroundings.confirm(order, user);
        surroundings.awaitEvents(order, 1);
        return Notice.id(order, Topic.ORDER_CONFIRMED).toString();
    }

    @Test
    void the_openapi_document_states_who_is_admitted() throws Exception {
        Object document =
                new Yaml().load(Files.readString(Path.of("../order-service/src/main/resources/openapi.yaml")));

        assertThat(new DocumentedAccess(service.uri(), service.routes()).violations(document))
                .isEmpty();
    }
}
