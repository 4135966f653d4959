package dev.warren.notifications.storage;

import static dev.warren.notifications.Fixtures.CONFIRMATION;
import static dev.warren.notifications.Fixtures.CONFIRMED;
import static dev.warren.notifications.Fixtures.LATER;
import static dev.warren.notifications.Fixtures.START;
import static dev.warren.notifications.Fixtures.adaWithAddress;
import static dev.warren.notifications.Fixtures.sending;
import static dev.warren.notifications.Fixtures.sent;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.MigratedDatabase;
import dev.warren.messaging.States.Change;
import dev.warren.notifications.Fixtures;
import dev.warren.notifications.domain.Notification;
import dev.warren.notifications.domain.Notification.Sending;
import dev.warren.notifications.domain.Recipient;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Which instance may send a mail. */
@Tag("slow")
class SenderRowsIT {

    @RegisterExtension
    static final MigratedDatabase DATABASE = new MigratedDatabase();

    private final SenderRows rights = new SenderRows(DATABASE);
    private final SenderRows others = new SenderRows(DATABASE);
    private final RecipientStates states = new RecipientStates();

    private void save(Recipient before, Recipient after) throws SQLException {
        try (var connection = DATABASE.getConnection()) {
            states.save(connection, List.of(new Change<>(before, after)));
        }
    }

    private Notification stored() throws SQLException {
        try (var connection = DATABASE.getConnection()) {
            return states.load(connection, List.of(CONFIRMED))
                    .get(Fixtures.ADA)
                    .notifications()
                    .get(CONFIRMATION.id());
        }
    }

    private static int keep(SenderRows rights) throws SQLException {
        return rights.keep(List.of(CONFIRMATION.id()), LATER);
    }

    @Test
    void whoever_begins_first_sends_it_and_nobody_else_is_asked_meanwhile() throws SQLException {
        save(null, adaWithAddress(sending(CONFIRMATION)));
        assertThat(keep(rights)).isOne();
        assertThat(keep(others)).isZero();
        assertThat(keep(rights)).as("again").isOne();
        assertThat(stored()).isEqualTo(new Sending(CONFIRMATION, START, 0, LATER.plus(Sending.WINDOW)));
    }

    @Test
    void whoever_is_asked_after_that_one_fell_silent_may_send_it() throws SQLException {
        save(null, adaWithAddress(sending(CONFIRMATION)));
        keep(rights);
        var again = new Sending(CONFIRMATION, START, 0, LATER.plus(Sending.WINDOW));
        save(adaWithAddress(sending(CONFIRMATION)), adaWithAddress(again));
        assertThat(keep(others)).isOne();
        assertThat(keep(rights)).isZero();
    }

    @Test
    void nobody_sends_what_is_sent() throws SQLException {
        save(null, adaWithAddress(sending(CONFIRMATION)));
        save(adaWithAddress(sending(CONFIRMATION)), adaWithAddress(sent(CONFIRMATION)));
        assertThat(keep(rights)).isZero();
    }

    @Test
    void a_mail_that_is_put_off_rests_for_as_long_as_it_should() throws SQLException {
        var resting = new Sending(CONFIRMATION, START, 3, LATER.plus(Duration.ofHours(4)), START);
        save(null, adaWithAddress(resting));
        assertThat(keep(rights)).isZero();
        assertThat(stored()).isEqualTo(resting);
    }
}
