package dev.warren.notifications.webhook;

import static dev.warren.notifications.Fixtures.MAIL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.events.NotificationEvent;
import dev.warren.notifications.ChannelContract;
import dev.warren.notifications.Fixtures;
import dev.warren.notifications.Infrastructure;
import dev.warren.notifications.domain.NotificationChannel;
import dev.warren.notifications.domain.Notify;
import dev.warren.notifications.domain.SendMail;
import dev.warren.notifications.domain.SendingRights;
import dev.warren.notifications.mail.MailTemplates;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class WebhookChannelIT extends ChannelContract {

    private static final String OTHER_SECRET = "whsec_" + "next".repeat(8);

    @AutoClose
    private final Receiver receiver = new Receiver();

    @AutoClose("stop")
    private WebhookChannel channel;

    private volatile Instant now = Instant.now();
    private String secret = Receiver.SECRET;

    @Override
    protected NotificationChannel channel(Duration timeout, SendingRights rights) {
        InstantSource clock = () -> now;
        channel = new WebhookChannel(
                new WebhookSettings(receiver.url(), secret, timeout, false),
                MailTemplates.bundled(),
                rights,
                clock.withZone(ZoneOffset.UTC));
        return channel;
    }

    @Override
    protected void otherSide(Manner manner) {
        receiver.status = switch (manner) {
            case TAKES -> 204;
            case REFUSES -> 422;
            case PUTS_OFF -> 409;
            case IS_BUSY -> 503;
            case HANGS_UP -> Receiver.HANGS_UP;
            case IS_SILENT -> Receiver.IS_SILENT;
            case REJECTS_US -> 403;
        };
    }

    @Override
    protected List<Arrived> arrived() {
        return receiver.calls.stream()
                .map(it -> new Arrived(
                        it.id(),
                        it.body().at("/data/email").asText(),
                        it.body().at("/data/subject").asText()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "200, accepted",
        "302, unknown",
        "307, unknown",
        "400, put_off",
        "404, unknown",
        "413, refused",
        "429, unknown",
        "500, unknown"
    })
    void the_status_decides_and_no_redirect_is_followed(int status, String outcome) {
        receiver.status = status;
        receiver.headers.put("Location", receiver.url() + "/moved");
        channel(PATIENCE, ALONE);

        assertThat(channel.outcome(channel.perform(MAIL))).isEqualTo(outcome);
        assertThat(receiver.calls).hasSize(1);
        assertThat(channel.unavailableReason().orElse("")).doesNotContain("hidden");
    }

    @ParameterizedTest
    @CsvSource({"500, false", "502, false", "403, true", "429, true"})
    void a_server_error_for_a_retried_notification_is_no_outage(int status, boolean isOutage) {
        receiver.status = status;
        channel(PATIENCE, ALONE);
        var retry = new SendMail(MAIL.notice(), MAIL.name(), MAIL.email(), MAIL.since(), true);

        assertThat(channel.isOutage(channel.perform(MAIL))).isTrue();
        assertThat(channel.perform(retry)).isEqualTo(isOutage ? retry.unknown() : retry.unknownAgain());
    }

    @ParameterizedTest
    @CsvSource({"90, 90", "999999999, 3600", "'Fri, 31 Dec 2100 23:59:59 GMT', 3600"})
    void a_receiver_rests_as_long_as_it_asks_and_an_hour_at_most(String retryAfter, int seconds) {
        receiver.status = 429;
        receiver.headers.put("Retry-After", retryAfter);
        channel(PATIENCE, ALONE).perform(MAIL);

        now = now.plusSeconds(seconds - 1);
        assertThat(channel.perform(MAIL)).isEqualTo(MAIL.unknown());
        assertThat(receiver.calls).hasSize(1);

        now = now.plusSeconds(1);
        channel.perform(MAIL);
        assertThat(receiver.calls).hasSize(2);
    }

    @Test
    void a_receiver_that_is_gone_is_called_no_more_and_notifications_wait() {
        receiver.status = 410;
        channel(PATIENCE, ALONE).perform(MAIL);
        now = now.plus(Duration.ofDays(30));

        assertThat(channel.perform(MAIL)).isEqualTo(MAIL.unknown());
        assertThat(receiver.calls).hasSize(1);
        assertThat(channel.unavailableReason().orElseThrow()).startsWith("WEBHOOK_GONE");
    }

    @Test
    void an_answer_that_never_ends_counts_by_its_status() {
        receiver.status = Receiver.NEVER_ENDS;
        channel(Duration.ofMillis(500), ALONE);

        await().atMost(PATIENCE).until(() -> channel.perform(MAIL), MAIL.accepted()::equals);
    }

    @Test
    void the_data_has_a_reference_and_a_locale_only_if_the_order_has_them() {
        var receipt = Fixtures.receipt("de", List.of(Fixtures.goods("TEA", null, 1, "EUR 5", null)));
        channel(PATIENCE, ALONE).perform(MAIL);
        channel.perform(
                new Notify(Fixtures.noticeOf(receipt), now, false).to("Ada", MAIL.email(), Fixtures.DELIVERY_ADDRESS));

        assertThat(receiver.calls.getFirst().body().get("data").fieldNames())
                .toIterable()
                .doesNotContain("reference", "locale");
        var data = receiver.calls.getLast().body().get("data");
        assertThat(data.path("reference").asText()).isEqualTo(Fixtures.REFERENCE);
        assertThat(data.path("locale").asText()).isEqualTo("de");
        assertThat(data.path("text").asText()).contains("Lindenstraße 5");
    }

    @Test
    void a_wrong_secret_loses_nothing() {
        secret = OTHER_SECRET;

        assertThat(channel(PATIENCE, ALONE).perform(MAIL)).isEqualTo(MAIL.unknown());
    }

    @Test
    void while_secrets_change_the_old_one_is_still_good() {
        secret = OTHER_SECRET + " " + Receiver.SECRET;

        assertThat(channel(PATIENCE, ALONE).perform(MAIL)).isEqualTo(MAIL.accepted());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hidden",
                "ftp://127.0.0.1/hidden",
                "https://a:hidden@127.0.0.1",
                "https://127.0.0.1/ hidden",
                "http://shop.invalid/hidden"
            })
    void a_bad_url_is_refused_and_not_shown(String url) {
        assertThatThrownBy(() -> new WebhookSettings(url, secret, PATIENCE, false))
                .hasMessageStartingWith("WEBHOOK_URL")
                .hasMessageNotContaining("hidden");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "hidden", "whsec_hidden", "whsec_hidden!"})
    void a_bad_secret_is_refused_and_not_shown(String bad) {
        assertThatThrownBy(() -> new WebhookSettings(receiver.url(), bad, PATIENCE, false))
                .hasMessageStartingWith("WEBHOOK_SECRET")
                .hasMessageNotContaining("hidden");
    }

    @Test
    void the_service_posts_instead_of_mailing_and_outlasts_an_outage() {
        try (var surroundings = new Infrastructure()) {
            receiver.status = 503;
            surroundings.startService(Map.of(
                    "notifications.webhook.url",
                    receiver.url(),
                    "notifications.webhook.secret",
                    secret,
                    "notifications.address-deadline",
                    "1m"));
            var user = Infrastructure.newUser();
            var order = Infrastructure.newOrder();
            surroundings.register(user, "Åda");
            surroundings.confirm(order, user);
            await().atMost(PATIENCE).until(() -> !receiver.calls.isEmpty());
            receiver.status = 204;

            assertThat(surroundings.awaitEvents(order, 1))
                    .singleElement()
                    .isInstanceOf(NotificationEvent.NotificationSent.class);
            assertThat(surroundings.mailsTo(user)).isEmpty();
            var first = receiver.calls.getFirst();
            assertThat(receiver.calls).containsOnlyOnce(new Receiver.Call(first.id(), first.body(), 204));
            assertThat(first.body().path("type").asText()).isEqualTo("notification.order_confirmed");
            assertThat(first.body().at("/data/total/amount").asText()).isEqualTo("42.50");
            assertThat(first.body().at("/data/text").asText()).contains("Hello Åda,");
        }
    }
}
