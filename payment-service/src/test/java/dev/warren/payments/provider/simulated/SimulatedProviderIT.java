package dev.warren.payments.provider.simulated;

import static dev.warren.payments.Fixtures.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.fixtures.MigratedDatabase;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.OutcomeUnknownException;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.ProviderContract;
import dev.warren.payments.provider.simulated.SimulatedProvider.Switches;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SimulatedProviderIT extends ProviderContract {

    @RegisterExtension
    static final MigratedDatabase DATABASE = new MigratedDatabase();

    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final List<Duration> waited = new CopyOnWriteArrayList<>();
    private final SimulatedProvider provider = another(TIMEOUT);

    /** As in another process. */
    private SimulatedProvider another(Duration callTimeout) {
        return another(callTimeout, DATABASE);
    }

    private SimulatedProvider another(Duration callTimeout, DataSource database) {
        return new SimulatedProvider(new SimulatedLedger(database, callTimeout), callTimeout, waited::add);
    }

    @Test
    void visa_is_captured_at_once() throws SQLException {
        assertThat(capture("pm_card_visa")).isInstanceOf(CaptureAnswer.Taken.class);
        assertThat(ledger()).containsExactly("CAPTURE 4250");
        assertThat(waited).isEmpty();
    }

    @Test
    void while_it_is_away_or_fails_nothing_is_captured_and_afterwards_the_same_key_is() throws SQLException {
        provider.set(new Switches(0, 0, Duration.ZERO, true));
        assertThatThrownBy(() -> capture("pm_card_visa")).isInstanceOf(OutcomeUnknownException.class);
        provider.set(new Switches(0, 1, Duration.ZERO, false));
        assertThatThrownBy(() -> capture("pm_card_visa")).isInstanceOf(OutcomeUnknownException.class);
        assertThat(ledger()).isEmpty();

        provider.set(Switches.OFF);
        assertThat(capture("pm_card_visa")).isInstanceOf(CaptureAnswer.Taken.class);
    }

    @Test
    void when_it_declines_the_answer_to_a_key_stays_what_it_was() throws SQLException {
        provider.set(new Switches(1, 0, Duration.ofMillis(250), false));
        assertThat(capture("pm_card_visa")).isEqualTo(new CaptureAnswer.Refused());
        assertThat(waited).containsExactly(Duration.ofMillis(250));

        provider.set(Switches.OFF);
        assertThat(capture("pm_card_visa")).isEqualTo(new CaptureAnswer.Refused());
        assertThat(ledger()).containsExactly("DECLINE 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pm_card_declined", "pm_card_nobody_knows"})
    void a_bad_card_is_declined(String method) throws SQLException {
        assertThat(capture(method)).isEqualTo(new CaptureAnswer.Refused());
        assertThat(ledger()).containsExactly("DECLINE 0");
    }

    @Test
    void a_slow_card_is_captured_after_five_seconds() throws SQLException {
        assertThat(capture("pm_card_slow")).isInstanceOf(CaptureAnswer.Taken.class);
        assertThat(ledger()).containsExactly("CAPTURE 4250");
        assertThat(waited).containsExactly(Duration.ofSeconds(5));
    }

    @Test
    void a_slow_card_takes_no_longer_than_the_time_out() throws SQLException {
        var impatient = another(Duration.ofSeconds(2));

        assertThatThrownBy(() -> impatient.capture("key", TOTAL, "pm_card_slow"))
                .isInstanceOf(OutcomeUnknownException.class);
        assertThat(waited).containsExactly(Duration.ofSeconds(2));
        assertThat(impatient.capture("key", TOTAL, "pm_card_slow")).isInstanceOf(CaptureAnswer.Taken.class);
        assertThat(ledger()).containsExactly("CAPTURE 4250");
    }

    @Test
    void a_flaky_card_fails_twice_with_nothing_captured_whichever_process_asks() throws SQLException {
        assertThatThrownBy(() -> capture("pm_card_flaky")).isInstanceOf(OutcomeUnknownException.class);
        assertThatThrownBy(() -> another(TIMEOUT).capture("key", TOTAL, "pm_card_flaky"))
                .isInstanceOf(OutcomeUnknownException.class);
        assertThat(ledger()).isEmpty();

        assertThat(capture("pm_card_flaky")).isInstanceOf(CaptureAnswer.Taken.class);
        assertThat(capture("pm_card_flaky")).isInstanceOf(CaptureAnswer.Taken.class);
        assertThat(ledger()).containsExactly("CAPTURE 4250");
    }

    @Test
    void a_lost_reply_has_captured_what_the_next_ask_finds() throws SQLException {
        assertThatThrownBy(() -> capture("pm_card_lost_reply")).isInstanceOf(OutcomeUnknownException.class);
        assertThat(ledger()).containsExactly("CAPTURE 4250");

        assertThat(capture("pm_card_lost_reply")).isInstanceOf(CaptureAnswer.Taken.class);
        assertThat(ledger()).containsExactly("CAPTURE 4250");
        assertThat(waited).containsExactly(Duration.ofSeconds(1));
    }

    @Test
    void a_key_has_one_answer_for_good() throws SQLException {
        var captured = capture("pm_card_visa");
        assertThat(capture("pm_card_visa")).isEqualTo(captured);
        assertThat(capture("pm_card_declined")).isEqualTo(captured);
        assertThat(another(TIMEOUT).capture("key", TOTAL, "pm_card_slow")).isEqualTo(captured);

        var declined = provider.capture("other key", TOTAL, "pm_card_declined");
        assertThat(provider.capture("other key", TOTAL, "pm_card_visa")).isEqualTo(declined);
        assertThat(ledger()).containsExactly("CAPTURE 4250", "DECLINE 0");
    }

    @Test
    void a_key_that_comes_with_another_amount_is_an_error() throws SQLException {
        capture("pm_card_visa");

        assertThatThrownBy(() -> provider.capture("key", TOTAL.plusMinor(1), "pm_card_visa"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageEndingWith("was first used for EUR 42.50 and now for EUR 42.51; use one key per payment");
        assertThat(ledger()).containsExactly("CAPTURE 4250");
    }

    @Test
    void without_its_database_the_outcome_is_unknown() {
        var closed = new HikariDataSource();
        closed.close();

        assertThatThrownBy(() -> another(TIMEOUT, closed).capture("key", TOTAL, "pm_card_visa"))
                .isInstanceOf(OutcomeUnknownException.class);
    }

    private CaptureAnswer capture(String method) {
        return provider.capture("key", TOTAL, method);
    }

    @Override
    protected PaymentProvider provider() {
        return provider;
    }

    @Override
    protected long held() throws SQLException {
        return Sql.select(DATABASE, "select sum(amount_minor) from simulated_provider_ledger", row -> row.number("sum"))
                .getFirst();
    }

    private static List<String> ledger() throws SQLException {
        return Sql.select(
                DATABASE,
                "select kind || ' ' || amount_minor as entry from simulated_provider_ledger order by entered_at",
                row -> row.text("entry"));
    }
}
