package dev.warren.tally;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.internal.events.Message;
import dev.warren.internal.jdbc.DatabaseClock;
import dev.warren.internal.publish.Outbox;
import dev.warren.tally.TallyInput.AddLater;
import dev.warren.tally.TallyService.Setup;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One instance runs on a machine whose clock is twenty minutes ahead. */
@Tag("slow")
class WrongClockIT {

    private static final Duration AHEAD = Duration.ofMinutes(20);

    /** Longer than the test runs, and shorter than the clock is ahead. */
    private static final Duration CLAIM_AGE = Duration.ofMinutes(15);

    private final UUID tally = TallyWorld.aTally();
    private final UUID late = TallyWorld.aTally();
    private final DatabaseClock clock = new DatabaseClock(Clock.offset(Clock.systemUTC(), AHEAD));
    private TallyWorld world;
    private TallyService ahead;

    @BeforeEach
    void one_is_ahead() throws Exception {
        world = new TallyWorld();
        ahead = world.service(Setup.usual().with(clock).with("messaging.outbox.claim-age", CLAIM_AGE));
        clock.follow(ahead.database, () -> false);
        ahead.start().awaitWorking();
        assertItFindsWhatIsDue(TallyWorld.aTally());
    }

    @AfterEach
    void stop() throws InterruptedException {
        ahead.close();
        clock.close();
        world.close();
    }

    @Test
    void it_gives_up_nothing_that_another_has_just_taken() throws Exception {
        try (var other = world.service().start().awaitWorking()) {
            other.command(new AddLater(tally, AHEAD.dividedBy(2)));
        }
        Instant deadline = world.books.deadline(tally);

        assertItFindsWhatIsDue(late);
        assertThat(world.books.total(tally)).isZero();
        assertThat(world.books.deadline(tally)).isEqualTo(deadline);
    }

    @Test
    void it_publishes_nothing_that_another_has_just_stored() throws Exception {
        Message fresh = world.asked(tally, 5);
        store(fresh, Instant.now());
        store(world.asked(late, 7), Instant.now().minus(CLAIM_AGE).minusSeconds(60));

        await().until(() -> world.books.total(late) == 7);
        assertThat(world.books.total(tally)).isZero();
        ageOutbox();
        await().until(() -> world.books.total(tally) == 5);
    }

    /** By a deadline that has passed by any clock. */
    private void assertItFindsWhatIsDue(UUID other) {
        world.books.overdue(other, 1);
        await().until(() -> world.books.total(other) == 2);
    }

    /** Makes the claims in the outbox older than the claim age. */
    private void ageOutbox() throws SQLException {
        try (var connection = ahead.database.getConnection();
                var statement = connection.createStatement()) {
            connection.setAutoCommit(true);
            statement.execute("update outbox set claimed_at = claimed_at - interval '1 hour'");
        }
    }

    private void store(Message message, Instant at) throws SQLException {
        try (var connection = ahead.database.getConnection()) {
            connection.setAutoCommit(true);
            new Outbox().insert(connection, List.of(message), at);
        }
    }
}
