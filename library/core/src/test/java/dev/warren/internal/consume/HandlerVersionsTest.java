package dev.warren.internal.consume;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.consume.HandlerVersions.Subscription;
import dev.warren.internal.events.VersionsHeader;
import dev.warren.internal.health.Declared;
import dev.warren.internal.health.Peers;
import dev.warren.internal.support.Participant;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A copy is skipped only if no release of its handler can have skipped or missed the other one. */
class HandlerVersionsTest {

    private static final String V1 = "order.placed.v1";
    private static final String V2 = "order.placed.v2";
    private static final List<String> PAIR = List.of(V1, V2, VersionsHeader.PAIRED);
    private static final Participant SHOP = new Participant("shop", "shop", Set.of(V1, V2));

    private static Instant hour(int number) {
        return Instant.parse("2027-01-01T00:00:00Z").plus(Duration.ofHours(number));
    }

    private static Subscription consumed(String type, int fromHour, int untilHour) {
        return new Subscription("mail", type, hour(fromHour), hour(untilHour), Instant.EPOCH);
    }

    private static Subscription returned(String type, int atHour) {
        return new Subscription("mail", type, hour(0), hour(9), hour(atHour));
    }

    private static boolean getsAs(String kept, int sentAtHour, Subscription... history) {
        return getsAsWith(Map.of(VersionsHeader.NAME, PAIR), kept, sentAtHour, history);
    }

    private static boolean getsAsWith(
            Map<String, Object> headers, String kept, int sentAtHour, Subscription... history) {
        var versions = new HandlerVersions(SHOP, new RouteTable(SHOP));
        versions.update(Peers.NONE, List.of(history));
        var message = new BasicProperties.Builder()
                .timestamp(Date.from(hour(sentAtHour)))
                .headers(headers)
                .build();
        return versions.getsAs(new Recipient(SHOP, "mail"), kept, message);
    }

    @Test
    void a_version_counts_if_the_publisher_is_too_old_to_pair_it() {
        assertThat(getsAsWith(Map.of(VersionsHeader.NAME, List.of(V1, V2)), V1, 4, consumed(V1, 0, 9)))
                .isTrue();
    }

    @Test
    void a_version_does_not_count_if_the_publisher_has_sent_another_more_often() {
        Map<String, Object> unpaired = Map.of(VersionsHeader.NAME, List.of(V1, V2, "unpaired"));

        assertThat(getsAsWith(unpaired, V1, 4, consumed(V1, 0, 9))).isFalse();
        assertThat(getsAsWith(unpaired, V2, 4, consumed(V2, 0, 9))).isFalse();
    }

    @Test
    void a_retry_from_before_a_downtime_may_also_be_from_before_a_rollback() {
        Map<String, Object> retry = Map.of(VersionsHeader.NAME, PAIR, FailedMessages.EXCHANGE, "order.events");

        assertThat(getsAsWith(retry, V1, 4, returned(V1, 5), returned(V2, 5))).isFalse();
        assertThat(getsAsWith(retry, V1, 6, returned(V1, 5), returned(V2, 5))).isTrue();
        assertThat(getsAsWith(retry, V1, 4, returned(V1, 5))).isTrue();
    }

    @Test
    void a_handler_that_began_with_the_older_version_always_gets_that() {
        assertThat(getsAs(V1, 4, consumed(V1, 0, 9), consumed(V2, 5, 9))).isTrue();
    }

    @Test
    void the_newer_version_counts_only_for_events_after_the_last_release_with_the_older() {
        Subscription[] history = {consumed(V1, 0, 5), consumed(V2, 2, 9)};

        assertThat(getsAs(V2, 5, history)).isFalse();
        assertThat(getsAs(V2, 6, history)).isTrue();
    }

    @Test
    void an_upcast_that_was_added_later_counts_only_for_later_events() {
        Subscription[] history = {consumed(V2, 0, 9), consumed(V1, 5, 9)};

        assertThat(getsAs(V1, 5, history)).isFalse();
        assertThat(getsAs(V1, 6, history)).isTrue();
    }

    @Test
    void a_version_that_is_not_recorded_yet_or_has_just_come_back_does_not_count() {
        assertThat(getsAs(V1, 8, consumed(V2, 0, 9))).isFalse();
        assertThat(getsAs(V1, 8, consumed(V1, 0, 2), consumed(V2, 1, 9))).isFalse();
    }

    @Test
    void an_upcast_that_a_rollback_has_brought_back_counts_only_for_later_events() {
        assertThat(getsAs(V1, 4, returned(V1, 5), consumed(V2, 0, 9))).isFalse();
        assertThat(getsAs(V1, 6, returned(V1, 5), consumed(V2, 0, 9))).isTrue();
    }

    @Test
    void a_worker_that_was_down_keeps_its_versions() {
        assertThat(getsAs(V1, 4, returned(V1, 5), returned(V2, 5))).isTrue();
        assertThat(getsAs(V2, 4, consumed(V1, 0, 1), returned(V2, 5))).isTrue();
    }

    @Test
    void a_version_that_the_journal_lacks_does_not_count_for_a_recovered_event() {
        var versions = new HandlerVersions(SHOP, new RouteTable(SHOP));
        Set<Declared> own = Set.of(new Declared(Declared.Kind.UNJOURNALLED, V1));
        versions.update(new Peers(own, Set.of(), Set.of(), Instant.EPOCH), List.of(consumed(V1, 0, 9)));
        var recovered = new BasicProperties.Builder()
                .headers(Map.of(VersionsHeader.NAME, PAIR, SagaOrigin.RECOVERED, true))
                .build();

        assertThat(versions.getsAs(new Recipient(SHOP, "mail"), V1, recovered)).isFalse();
    }

    @Test
    void the_history_of_another_handler_does_not_matter() {
        assertThat(getsAs(V2, 5, new Subscription("", V1, hour(0), hour(9), Instant.EPOCH), consumed(V2, 2, 9)))
                .isTrue();
    }
}
