package dev.warren.internal.consume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.events.UnreadableMessageException;
import dev.warren.internal.jdbc.FailurePolicy;
import dev.warren.internal.jdbc.FailurePolicy.Action;
import dev.warren.internal.jdbc.FailurePolicy.Stage;
import dev.warren.internal.jdbc.FailurePolicy.Verdict;
import dev.warren.internal.jdbc.FailurePolicy.Work;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.text.ParseException;
import java.util.EnumSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** A cell names the result of a failure that repeats, and the call at which it is reached. */
class FailurePolicyTest {

    private static final Retries RETRIES = Retries.DEFAULT.except(ParseException.class);
    private static final SQLException UNREACHABLE = new SQLException("Connection refused", "08001");

    private boolean isAvailable = true;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # failure     | handler   | non-trans.| batch    | decider    | result     | dead letters
            exception     | attempt 1 | attempt 1 | split 1  | attempt 1  | attempt 1  | split 1
            error         | attempt 1 | attempt 1 | split 1  | attempt 1  | attempt 1  | split 1
            non-retryable | dead 1    | dead 1    | split 1  | dead 1     | dead 1     | split 1
            excluded      | dead 1    | dead 1    | split 1  | dead 1     | dead 1     | split 1
            unreadable    | dead 1    | dead 1    | split 1  | dead 1     | dead 1     | split 1
            # invalid value, check constraint, duplicate key
            22003         | dead 1    | dead 1    | split 1  | dead 1     | dead 1     | split 1
            23514         | dead 1    | dead 1    | split 1  | dead 1     | dead 1     | split 1
            23505         | dead 2    | dead 1    | split 5  | dead 5     | dead 5     | split 1
            # foreign key, and one with "on delete restrict"
            23503         | attempt 1 | attempt 1 | split 1  | attempt 1  | attempt 1  | split 1
            23001         | attempt 1 | attempt 1 | split 1  | attempt 1  | attempt 1  | split 1
            # a stale plan has the SQLSTATE of an unsupported feature
            stale plan    | attempt 20| attempt 1 | split 5  | attempt 50 | attempt 50 | split 1
            unsupported   | attempt 1 | attempt 1 | split 1  | attempt 1  | attempt 1  | split 1
            # serialization failure, deadlock
            40001         | attempt 5 | attempt 1 | split 5  | endless    | endless    | split 1
            40P01         | attempt 5 | attempt 1 | split 5  | endless    | endless    | split 1
            # aborted transaction, missing column
            25P02         | attempt 1 | attempt 1 | split 1  | attempt 1  | attempt 1  | split 1
            42703         | attempt 1 | attempt 1 | split 1  | attempt 1  | attempt 1  | split 1
            # statement timeout, lock timeout
            57014         | attempt 1 | attempt 1 | split 1  | attempt 1  | attempt 3  | outage 1
            55P03         | attempt 1 | attempt 1 | split 1  | attempt 1  | attempt 3  | outage 1
            # lost connection and read-only; the handler's own connection is still open
            08006         | attempt 1 | attempt 1 | split 2  | attempt 3  | attempt 3  | outage 1
            25006         | attempt 1 | attempt 1 | split 2  | attempt 50 | attempt 50 | outage 1
            # the driver has moved the connection to another server
            08007         | attempt 3 | attempt 1 | outage 1 | outage 1   | outage 1   | outage 1
            08S02         | attempt 3 | attempt 1 | outage 1 | outage 1   | outage 1   | outage 1
            # from application code, or from a pool
            no state      | attempt 1 | attempt 1 | split 2  | attempt 3  | outage 1   | outage 1
            # missing table, missing privilege, full disk
            42P01         | attempt 1 | attempt 1 | outage 1 | outage 1   | outage 1   | outage 1
            42501         | attempt 1 | attempt 1 | outage 1 | outage 1   | outage 1   | outage 1
            53100         | attempt 1 | attempt 1 | outage 1 | outage 1   | outage 1   | outage 1
            pool timeout  | attempt 1 | attempt 1 | outage 1 | outage 1   | outage 1   | outage 1
            """)
    void while_the_database_accepts_the_test_write(
            String failure,
            String handler,
            String nonTransactional,
            String batch,
            String decider,
            String effectResult,
            String deadLetters) {
        assertThat(EnumSet.range(Work.HANDLER, Work.DEAD_LETTERS).stream().map(work -> result(work, failure(failure))))
                .containsExactly(handler, nonTransactional, batch, decider, effectResult, deadLetters);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # failure    | sweep     | deadlines | forecast
            exception    | attempt 1 | attempt 1 | attempt 1
            40001        | attempt 1 | attempt 1 | attempt 1
            57014        | attempt 1 | attempt 1 | attempt 1
            08006        | endless   | outage 1  | attempt 2
            25006        | endless   | outage 1  | attempt 2
            42P01        | outage 1  | outage 1  | attempt 1
            pool timeout | outage 1  | outage 1  | attempt 1
            no state     | outage 1  | attempt 1 | attempt 1
            stale plan   | attempt 1 | attempt 1 | attempt 2
            """)
    void other_work_while_the_database_accepts_the_test_write(
            String failure, String sweep, String deadlines, String forecast) {
        assertThat(EnumSet.complementOf(EnumSet.range(Work.HANDLER, Work.DEAD_LETTERS)))
                .map(work -> result(work, failure(failure)))
                .containsExactly(sweep, deadlines, forecast);
    }

    @ParameterizedTest
    @CsvSource({"57014", "55P03", "08006", "57P01", "25006", "42P01", "42501", "53100", "pool timeout", "no state"})
    void a_database_error_is_an_outage_for_all_work_if_the_test_write_fails(String failure) {
        isAvailable = false;

        assertThat(Work.values())
                .allSatisfy(work -> assertThat(result(work, failure(failure))).isEqualTo("outage 1"));
    }

    @ParameterizedTest
    @CsvSource({"exception", "non-retryable", "23505", "23514", "40001", "stale plan"})
    void an_outage_does_not_excuse_a_failure_that_it_cannot_cause(String failure) {
        isAvailable = false;

        assertThat(Work.values())
                .allSatisfy(work -> assertThat(result(work, failure(failure))).doesNotStartWith("outage"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # failure    | stage        | called | available | unavailable
            # An interceptor fails.
            42P01        | NOT_BEGUN    | false  | attempt 1 | outage 1
            pool timeout | CONNECTING   | false  | endless   | outage 1
            no state     | CONNECTING   | false  | endless   | outage 1
            exception    | CONNECTING   | false  | attempt 1 | attempt 1
            # Warren's own statements fail. A lock on an inbox row concerns one message.
            42P01        | OPEN         | false  | outage 3  | outage 1
            42501        | OPEN         | false  | outage 3  | outage 1
            53100        | OPEN         | false  | outage 3  | outage 1
            no state     | OPEN         | false  | outage 3  | outage 1
            08S02        | OPEN         | false  | endless   | outage 1
            55P03        | OPEN         | false  | attempt 1 | outage 1
            08006        | DISCONNECTED | false  | endless   | outage 1
            # The connection is lost, whatever the handler makes of that, unless its transaction took too long.
            08006        | DISCONNECTED | true   | attempt 3 | outage 1
            25006        | DISCONNECTED | true   | attempt 3 | outage 1
            exception    | DISCONNECTED | true   | attempt 3 | outage 1
            25P03        | DISCONNECTED | true   | attempt 1 | outage 1
            57P01        | COMMITTING   | true   | attempt 3 | outage 1
            57P01        | COMMITTING   | false  | endless   | outage 1
            40001        | COMMITTING   | true   | attempt 5 | attempt 5
            23505        | COMMITTING   | true   | dead 2    | dead 2
            # HikariCP closes the connection after this error.
            stale plan   | DISCONNECTED | true   | attempt 20| attempt 20
            """)
    void the_stage_of_a_handler_shows_whose_fault_it_is(
            String name, Stage stage, boolean called, String available, String unavailable) {
        Throwable failure = failure(name);
        var first = policy(Work.HANDLER);
        assertThat(result(() -> first.classify(failure, stage, called), false)).isEqualTo(available);

        isAvailable = false;
        var second = policy(Work.HANDLER);
        assertThat(result(() -> second.classify(failure, stage, called), false)).isEqualTo(unavailable);
    }

    @Test
    void an_outage_names_the_failure_of_the_test_write_and_forgives_the_calls_before_it() {
        var policy = policy(Work.DECIDER_INPUT);
        Throwable lost = failure("08006");
        policy.classify(lost);
        policy.classify(lost);

        isAvailable = false;
        assertThat(policy.classify(lost).cause()).isSameAs(UNREACHABLE);

        isAvailable = true;
        assertThat(result(() -> policy.classify(lost), false)).isEqualTo("attempt 3");
    }

    @Test
    void a_duplicate_key_is_repeated_also_after_a_conflict() {
        var policy = policy(Work.HANDLER);
        policy.classify(failure("40001"), Stage.OPEN, true);

        assertThat(policy.classify(failure("23505"), Stage.OPEN, true).action()).isEqualTo(Action.REPEAT);
    }

    private FailurePolicy policy(Work work) {
        return new FailurePolicy(work, () -> {
            if (!isAvailable) {
                throw UNREACHABLE;
            }
        });
    }

    private String result(Work work, Throwable failure) {
        var policy = policy(work);
        return result(
                () -> work == Work.HANDLER ? policy.classify(failure, Stage.OPEN, true) : policy.classify(failure),
                work == Work.DECIDER_BATCH || work == Work.DEAD_LETTERS);
    }

    private static String result(Supplier<Verdict> nextFailure, boolean isBatch) {
        for (int call = 1; call <= 1_000; call++) {
            Verdict verdict = nextFailure.get();
            if (verdict.action() == Action.OUTAGE) {
                return "outage " + call;
            }
            if (verdict.action() == Action.FAIL) {
                String alone =
                        Outcome.Failed.thrown(verdict.cause(), RETRIES).isCausedByMessage() ? "dead " : "attempt ";
                return (isBatch ? "split " : alone) + call;
            }
        }
        return "endless";
    }

    private static SQLException notSupported(String routine) {
        return new PSQLException(new ServerErrorMessage("SERROR\0C0A000\0Mfailed\0R" + routine + "\0\0"));
    }

    private static Throwable failure(String nameOrSqlState) {
        return switch (nameOrSqlState) {
            case "exception" -> new IllegalStateException();
            case "error" -> new StackOverflowError();
            case "non-retryable" -> new IllegalStateException(new NonRetryableException("refused"));
            case "excluded" -> new IllegalStateException(new ParseException("no date", 0));
            case "unreadable" -> new UnreadableMessageException("no JSON");
            case "pool timeout" -> new SQLTransientConnectionException("timed out");
            case "no state" -> new SQLException("failed");
            case "stale plan" -> new IllegalStateException(notSupported("RevalidateCachedQuery"));
            case "unsupported" -> notSupported("CheckSelectLocking");
            default -> new IllegalStateException(new SQLException("failed", nameOrSqlState));
        };
    }
}
