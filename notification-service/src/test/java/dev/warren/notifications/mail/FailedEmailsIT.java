package dev.warren.notifications.mail;

import static dev.warren.notifications.Fixtures.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.events.CancellationReason;
import dev.warren.events.NotificationId;
import dev.warren.events.OrderId;
import dev.warren.events.PaymentId;
import dev.warren.events.PaymentStep.RefundCancelled;
import dev.warren.events.PaymentStep.RefundFailed;
import dev.warren.events.PaymentStep.RefundSucceeded;
import dev.warren.events.UserId;
import dev.warren.local.internal.service.RunningService;
import dev.warren.messaging.Commands;
import dev.warren.notifications.Infrastructure;
import dev.warren.notifications.domain.Notice;
import dev.warren.notifications.domain.NotificationInput.UserErased;
import dev.warren.notifications.domain.Topic;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator learns of failed emails, and resends them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class FailedEmailsIT {

    private static final String RESEND = "/notifications/failed/resend?from=";
    private static final String LONG_AGO = "2020-01-01T00:00:00Z";

    @AutoClose
    private final ScriptedMailServer server = new ScriptedMailServer();

    @AutoClose
    private final Infrastructure surroundings = new Infrastructure();

    private final RunningService service =
            surroundings.startService(Map.of("notifications.smtp.port", String.valueOf(server.port())));

    @BeforeEach
    void refuseEveryAddress() {
        surroundings.run("delete from notifications");
        server.answersKindly();
        server.answers("RCPT", "550 5.1.1 no such user");
    }

    @Test
    @SuppressWarnings("unchecked")
    void only_the_emails_that_still_apply_are_resent_and_each_once() {
        UserId ada = newUser();
        UserId erased = newUser();
        List<OrderId> orders = Stream.generate(() -> confirmed(ada)).limit(130).toList();
        OrderId cancelled = confirmed(ada);
        OrderId resentBySupport = confirmed(ada);
        OrderId ofErased = confirmed(erased);
        awaitStatus("FAILED", 133);
        surroundings.cancel(cancelled, ada, CancellationReason.BY_CUSTOMER);
        awaitStatus("FAILED", 134);
        service.bean(Commands.class).submit(new UserErased(erased)).join();
        server.answersKindly();
        assertThat(service.client()
                        .send(
                                "POST",
                                "/notifications/%s/resend".formatted(Notice.id(resentBySupport, Topic.ORDER_CONFIRMED)),
                                "")
                        .status())
                .isEqualTo(202);

        assertThat(request(LONG_AGO + "&to=2021-01-01T00:00:00Z&dryRun=true")
                        .get("emails")
                        .asInt())
                .isZero();
        assertThat(request(LONG_AGO + "&dryRun=true").get("emails").asInt()).isEqualTo(131);
        assertThat(resendAll()).isEqualTo(131);
        assertThat(resendAll()).isZero();

        awaitStatus("SENT", 132);
        assertThat(orders).allSatisfy(order -> assertThat(emailsAbout(order)).hasSize(1));
        assertThat(emailsAbout(cancelled)).singleElement().asString().contains("is cancelled");
        assertThat(emailsAbout(resentBySupport)).hasSize(1);
        assertThat(emailsAbout(ofErased)).isEmpty();
    }

    @Test
    void a_copy_that_fails_again_can_be_resent_again() {
        OrderId order = confirmed(newUser());
        awaitStatus("FAILED", 1);
        await().until(() -> resendAll() == 1);
        awaitStatus("FAILED", 2);
        server.answersKindly();

        await().until(() -> resendAll() == 1);
        awaitStatus("SENT", 1);
        assertThat(emailsAbout(order)).hasSize(1);
    }

    @Test
    void a_repeated_resend_with_the_same_key_sends_nothing() {
        server.answersKindly();
        UserId ada = newUser();
        OrderId order = confirmed(ada);
        awaitStatus("SENT", 1);
        NotificationId id = Notice.id(order, Topic.ORDER_CONFIRMED);

        for (String key : List.of("first", "first", "second", "first")) {
            assertThat(resend(id, key)).isEqualTo(202);
        }
        assertThat(resend(id, "with a space")).isEqualTo(400);
        assertThat(surroundings.count("notifications")).isEqualTo(3);
        awaitStatus("SENT", 3);

        surroundings.cancel(order, ada, CancellationReason.BY_CUSTOMER);
        awaitStatus("SENT", 4);
        assertThat(resend(id, "second")).isEqualTo(202);
        assertThat(resend(id, "third")).isEqualTo(409);
        assertThat(resendable(order))
                .containsExactly(Notice.id(order, Topic.ORDER_CANCELLED).toString());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_email_about_a_refund_cannot_be_resent_once_the_refund_is_undone(boolean isCancelled) {
        UserId ada = newUser();
        OrderId order = Infrastructure.newOrder();
        var payment = new PaymentId(order.value());
        NotificationId refunded = Notice.id(order, new Topic(Topic.Kind.REFUND_SUCCEEDED, 2, 0));
        surroundings.publish(new RefundSucceeded(payment, order, ada, TOTAL, "re_1"), 2);
        awaitStatus("FAILED", 1);
        surroundings.publish(new RefundCancelled(payment, order, ada, TOTAL, "re_other"), 3);
        awaitStatus("SKIPPED", 1);
        assertThat(resendable(order)).containsExactly(refunded.toString());
        server.answersKindly();

        surroundings.publish(
                isCancelled
                        ? new RefundCancelled(payment, order, ada, TOTAL, "re_1")
                        : new RefundFailed(payment, order, ada, TOTAL, "re_1"),
                4);
        awaitStatus(isCancelled ? "SKIPPED" : "SENT", isCancelled ? 2 : 1);

        assertThat(resendable(order)).doesNotContain(refunded.toString());
        assertThat(resend(refunded, "key")).isEqualTo(409);
        assertThat(request(LONG_AGO + "&dryRun=true").get("emails").asInt()).isZero();
    }

    @Test
    void a_resent_refusal_keeps_the_phrase_of_its_code() {
        OrderId order = Infrastructure.newOrder();
        surroundings.refuse(order, newUser(), "timeout");
        awaitStatus("FAILED", 1);
        server.answersKindly();

        await().until(() -> resendAll() == 1);
        awaitStatus("SENT", 1);
        assertThat(emailsAbout(order)).singleElement().asString().contains("could not confirm it in time");
    }

    @Test
    void emails_that_are_being_retried_suspend_no_others() {
        server.answers("RCPT", "550 relay not permitted");
        UserId ada = newUser();
        for (int i = 0; i < 25; i++) {
            confirmed(ada);
        }
        await().until(() -> surroundings.count("notifications where is_account_refused") == 25);

        assertThat(service.bean(MeterRegistry.class)
                        .get("warren.dependency.available")
                        .gauge()
                        .value())
                .isOne();
        server.answersKindly();
        surroundings.run("update notifications set deadline = now()");
        awaitStatus("SENT", 25);
    }

    @Test
    void the_metrics_count_users_with_failed_and_late_emails() {
        UserId mistyped = newUser();
        confirmed(mistyped);
        confirmed(mistyped);
        awaitStatus("FAILED", 2);
        server.answers("RCPT", "450 4.1.2 domain not found");
        confirmed(newUser());
        await().until(() -> surroundings.count("notifications where put_off_since is not null") == 1);
        server.answers("RCPT", "550 5.4.5 Daily user sending limit exceeded.");
        confirmed(newUser());
        confirmed(newUser());
        await().until(() -> surroundings.count("notifications where is_account_refused") == 2);
        surroundings.run(
                "update notifications set updated_at = now() - interval '61 minutes' where status = 'SENDING'");

        await().until(() -> gauge("overdue", "cause", "server") == 2);
        assertThat(gauge("overdue", "cause", "recipient")).isEqualTo(1);
        assertThat(gauge("failed", "reason", "REFUSED_BY_MAIL_SERVER")).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "yesterday",
                "2020-01-01",
                "9999-01-01T00:00:00Z",
                LONG_AGO + "&to=2019-01-01T00:00:00Z",
                LONG_AGO + "&dryRun=yes"
            })
    void an_unclear_request_is_refused(String query) {
        assertThat(service.client()
                        .send("POST", RESEND + query, "")
                        .json(400)
                        .get("code")
                        .asText())
                .isEqualTo("INVALID_VALUE");
    }

    private UserId newUser() {
        UserId user = Infrastructure.newUser();
        surroundings.register(user, "Ada");
        return user;
    }

    private OrderId confirmed(UserId user) {
        OrderId order = Infrastructure.newOrder();
        surroundings.confirm(order, user);
        return order;
    }

    private int resend(NotificationId id, String key) {
        return service.client()
                .send("POST", "/notifications/%s/resend".formatted(id), "", "Idempotency-Key", key)
                .status();
    }

    private List<String> resendable(OrderId order) {
        return service.client()
                .get("/notifications?orderId=" + order)
                .json(200)
                .get("items")
                .valueStream()
                .filter(it -> it.get("resendable").asBoolean())
                .map(it -> it.get("id").asText())
                .toList();
    }

    private int resendAll() {
        int queued = 0;
        String to = Instant.now().plusSeconds(60).toString();
        for (String from = LONG_AGO; from != null; ) {
            JsonNode batch = request(from + "&to=" + to);
            queued += batch.get("emails").asInt();
            from = batch.get("nextFrom").textValue();
            to = batch.get("to").asText();
        }
        return queued;
    }

    private JsonNode request(String query) {
        return service.client().send("POST", RESEND + query, "").json(200);
    }

    private List<String> emailsAbout(OrderId order) {
        return server.mails().stream()
                .filter(it -> it.contains("Order: " + order))
                .toList();
    }

    private double gauge(String name, String label, String value) {
        return service.bean(MeterRegistry.class)
                .get("warren.notifications." + name)
                .tag(label, value)
                .gauge()
                .value();
    }

    private void awaitStatus(String status, int emails) {
        await().until(() -> surroundings.count("notifications where status = '%s'".formatted(status)) == emails);
    }
}
