package dev.warren.payments.provider.simulated;

import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.impl.TimeBasedEpochGenerator;
import dev.warren.edge.support.Causes;
import dev.warren.edge.support.ExpiringRows;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.provider.OutcomeUnknownException;
import dev.warren.payments.provider.ProviderTerms;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import io.micronaut.context.annotation.Factory;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;

/**
 * The books of the simulated provider. Entries commit outside of the service's transactions, as at a real provider money moves; those
 * that are made at the same time share a commit. Thread-safe, also across processes: the first entry of a key is its only one. Every method throws
 * {@link OutcomeUnknownException} when the database does not answer in time.
 */
@Singleton
final class SimulatedLedger {

    /** Provider calls are many and must not take all connections of the service. */
    private static final int CONNECTIONS = 4;

    private static final String ENTER = """
            insert into simulated_provider_ledger (key, kind, reference, amount_minor, currency, method)
            select * from unnest(?::text[], ?::text[], ?::text[], ?::bigint[], ?::text[], ?::text[])
            on conflict (key) do nothing
            returning key, reference, kind, amount_minor, currency""";

    private static final String REFUND = """
            insert into simulated_provider_ledger
                (key, kind, reference, amount_minor, currency, method, capture_reference)
            select ?, 'REFUND', ?, ?, currency, method, reference
            from simulated_provider_ledger capture where reference = ? and kind = 'CAPTURE' and ? <= amount_minor
                + (select coalesce(sum(amount_minor), 0) from simulated_provider_ledger where capture_reference = capture.reference)
            on conflict do nothing""";
    private static final String REFUNDS =
            "select key, reference, amount_minor, currency from simulated_provider_ledger where capture_reference = ? order by entered_at";

    private static final String FIND =
            "select key, reference, kind, amount_minor, currency from simulated_provider_ledger where key = any(?)";

    private static final String COUNT_FAILURE = """
            insert into simulated_provider_failures as known (key, failures) values (?, 1)
            on conflict (key) do update set failures = known.failures + 1, last_at = now() where known.failures < ?""";

    private final TimeBasedEpochGenerator references = Generators.timeBasedEpochGenerator();
    private final Semaphore connections = new Semaphore(CONNECTIONS);
    private final Together<NewEntry, Entry> entering = new Together<>(this::enter);
    private final DataSource database;
    private final Duration timeout;

    @Inject
    SimulatedLedger(DataSource database, ProviderTerms terms) {
        this(database, terms.callTimeout());
    }

    SimulatedLedger(DataSource database, Duration timeout) {
        this.database = database;
        this.timeout = timeout;
    }

    /**
     * The ledger's entry for a key.
     *
     * @param isNew whether it was entered just now
     */
    record Entry(String reference, boolean isDeclined, Money amount, boolean isNew) {}

    Entry capture(String key, Money amount, String method) {
        return enter(key, "CAPTURE", amount.getAmountMinorLong(), amount.getCurrencyUnit(), method);
    }

    Entry decline(String key, Money amount, String method) {
        return enter(key, "DECLINE", 0, amount.getCurrencyUnit(), method);
    }

    /** @param reference what the entry has if it is this one that is entered */
    private record NewEntry(
            String key, String kind, String reference, long amountMinor, CurrencyUnit currency, String method) {}

    private Entry enter(String key, String kind, long amountMinor, CurrencyUnit currency, String method) {
        try {
            return entering.ask(new NewEntry(key, kind, newReference(), amountMinor, currency, method), timeout);
        } catch (ExecutionException e) {
            throw new OutcomeUnknownException(
                    "the simulated provider could not write to its ledger: "
                            + Causes.deepest(e).getMessage(),
                    e);
        } catch (TimeoutException e) {
            throw new OutcomeUnknownException("the simulated provider's ledger did not respond within " + timeout, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new OutcomeUnknownException("interrupted while waiting for the simulated provider's ledger", e);
        }
    }

    private List<Entry> enter(List<NewEntry> entries) {
        return withConnection(connection -> {
            var found = booked(
                    connection,
                    ENTER,
                    Sql.array("text", entries, NewEntry::key),
                    Sql.array("text", entries, NewEntry::kind),
                    Sql.array("text", entries, NewEntry::reference),
                    Sql.array("bigint", entries, NewEntry::amountMinor),
                    Sql.array("text", entries, it -> it.currency().getCode()),
                    Sql.array("text", entries, NewEntry::method));
            var earlier =
                    entries.stream().filter(it -> !found.containsKey(it.key())).toList();
            if (!earlier.isEmpty()) {
                found.putAll(booked(connection, FIND, Sql.array("text", earlier, NewEntry::key)));
            }
            return entries.stream()
                    .map(it -> Optional.ofNullable(found.get(it.key()))
                            .orElseThrow()
                            .askedWith(it.reference()))
                    .toList();
        });
    }

    /** @return empty if there is no such capture, or less is left of it */
    Optional<Refund> refund(String key, String captureReference, Money amount) {
        long minor = amount.getAmountMinorLong();
        return withConnection(connection -> {
            // The pool rolls back what is not committed.
            connection.setAutoCommit(false);
            Sql.select(
                    connection, "select pg_advisory_xact_lock(hashtextextended(?, 0))", row -> true, captureReference);
            Sql.update(connection, REFUND, key, newReference(), -minor, captureReference, minor);
            var all = returns(connection, captureReference);
            connection.commit();
            return all.refund(key);
        });
    }

    Returns returns(String captureReference) {
        return withConnection(connection -> returns(connection, captureReference));
    }

    private static Returns returns(Connection connection, String captureReference) throws SQLException {
        return new Returns(
                Sql.select(
                        connection,
                        REFUNDS,
                        row -> new Refund(
                                row.text("key"),
                                Money.ofMinor(CurrencyUnit.of(row.text("currency")), -row.number("amount_minor")),
                                RefundStatus.SUCCEEDED,
                                row.text("reference")),
                        captureReference),
                List.of());
    }

    /** Counts a failure of the key, unless it has failed {@code most} times. */
    boolean countFailure(String key, int most) {
        return withConnection(connection -> Sql.update(connection, COUNT_FAILURE, key, most) == 1);
    }

    private record Booked(String reference, boolean isDeclined, Money amount) {
        Entry askedWith(String newReference) {
            return new Entry(reference, isDeclined, amount, reference.equals(newReference));
        }
    }

    private static Map<String, Booked> booked(Connection connection, String sql, Object... values) throws SQLException {
        var found = new HashMap<String, Booked>();
        Sql.select(
                connection,
                sql,
                row -> found.put(
                        row.text("key"),
                        new Booked(
                                row.text("reference"),
                                row.text("kind").equals("DECLINE"),
                                Money.ofMinor(CurrencyUnit.of(row.text("currency")), row.number("amount_minor")))),
                values);
        return found;
    }

    private String newReference() {
        return "sim_" + references.generate();
    }

    @FunctionalInterface
    private interface Work<T> {
        T on(Connection connection) throws SQLException;
    }

    private <T> T withConnection(Work<T> work) {
        try {
            if (!connections.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new OutcomeUnknownException("the simulated provider's ledger did not respond within " + timeout);
            }
            try (var connection = database.getConnection()) {
                connection.setNetworkTimeout(Runnable::run, (int) timeout.toMillis());
                return work.on(connection);
            } finally {
                connections.release();
            }
        } catch (SQLException e) {
            throw new OutcomeUnknownException(
                    "the simulated provider could not access its ledger: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new OutcomeUnknownException("interrupted while waiting for the simulated provider's ledger", e);
        }
    }

    /** A count of failures outlives its key twice over. The ledger itself stays: its books are what captures are checked against. */
    @Factory
    static final class FailureRetention {

        @Singleton
        ExpiringRows failures(ProviderTerms terms) {
            return ExpiringRows.deleted(
                    "simulated_provider_failures",
                    "last_at",
                    terms.keysValidFor().multipliedBy(2));
        }
    }
}
