package dev.warren;

import dev.warren.internal.consume.SagaOrigin;
import dev.warren.internal.handlers.Invocation;
import dev.warren.internal.jdbc.Schema;
import dev.warren.internal.saga.Command;
import dev.warren.internal.saga.Programs;
import dev.warren.internal.saga.SagaKey;
import dev.warren.internal.saga.SagaQueries;
import dev.warren.internal.saga.SagaTransactions;
import dev.warren.internal.saga.StoredSaga;
import dev.warren.internal.support.Settings;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.DeciderDefinition;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaForecast;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaInstance;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.WaitingSagas;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Shows an operator what a service's sagas wait for and how they will end, and lets the operator intervene. All methods
 * except {@link #submit} block on the database. Thread-safe.
 *
 * <p>Each action is written to the instance's {@linkplain SagaInstance#auditLog() audit log} in the same transaction.
 * It throws {@link NoSuchElementException} if there is no such instance, and {@link IllegalStateException} if it does
 * not apply to the instance's state.
 *
 * <p>With a starter, inject this class as a bean. Its methods throw until Warren has started, and while it is disabled.
 * If the instances of a service differ, repair a saga through one that has its definition.
 *
 * @since 0.1.0
 */
public final class Sagas {

    private static final int MOST_LISTED = 1_000;
    private static final int LONGEST_TEXT = 1_000;

    /** An erasure has removed the key and the notes from the earlier rows of its instances. */
    private static final String AUDIT = """
            insert into /*warren.*/warren_saga_audit (saga, key, action, step, actor, note, at, subject)
            select saga, case when erased then '' else key end, ?, ?, ?, case when not erased then ? end, ?,
                case when not erased then coalesce(subject, key::uuid) end
            from /*warren.*/warren_sagas where saga = ? and key = ?""";

    private record Parts(
            SagaTransactions transactions,
            SagaQueries queries,
            Function<Command, CompletableFuture<StoredSaga>> engine) {}

    private final Supplier<Parts> parts;

    Sagas(SagaTransactions transactions, DataSource database, Function<Command, CompletableFuture<StoredSaga>> engine) {
        var queries = new SagaQueries(
                transactions.engine().programs(),
                database,
                transactions.engine().clock());
        var own = new Parts(transactions, queries, engine);
        parts = () -> own;
    }

    private Sagas(Supplier<Parts> parts) {
        this.parts = parts;
    }

    /** Returns an instance that looks up the service on each call, so that it can be injected before Warren starts. */
    public static Sagas of(Supplier<Warren> running) {
        return new Sagas(() -> running.get().sagas().parts.get());
    }

    /** Returns the names of the service's sagas, sorted. */
    public Set<String> names() {
        return programs().names();
    }

    /** Returns a saga as a Mermaid flowchart, or empty if it is a hand-written decider. */
    public Optional<String> mermaid(String saga) {
        return programs().model(saga).map(SagaModel::mermaid);
    }

    /** Returns the active instances of all sagas, grouped by saga, status and step. */
    public List<WaitingSagas> waiting() throws SQLException {
        return queries().waiting();
    }

    /**
     * Returns one page of the instances in a group, starting with the one that has waited longest.
     *
     * @param after the last instance of the previous page, or null for the first page
     * @param limit from 1 to 1,000
     */
    public List<WaitingSagas.Member> list(WaitingSagas group, WaitingSagas.@Nullable Member after, int limit)
            throws SQLException {
        Settings.between("The limit", limit, 1, MOST_LISTED);
        return queries().members(group, after, limit);
    }

    /** Predicts what happens to a group if no reply arrives. It examines the 10,000 instances that waited longest. */
    public SagaForecast forecast(WaitingSagas group) throws SQLException {
        return queries().forecast(group);
    }

    /** Returns an instance with its history, or empty if it does not exist or its retention has expired. */
    public Optional<SagaInstance> find(String saga, Object key) throws SQLException {
        return queries().find(key(saga, key));
    }

    /**
     * Sends a waiting step, or its compensation, again now. For a parked instance, it makes one more attempt, or calls
     * the function that has thrown again, with the same reply or result. After a refusal that follows the pivot, it
     * sends a new request with a new id.
     */
    public void retry(String saga, Object key, String step, String actor) throws SQLException {
        SagaKey instance = key(saga, key);
        act(instance, new SagaInput.Retry(instance.key(), step), "RETRY", step, actor, null);
    }

    /**
     * Cancels an instance that is running or whose function has thrown, which compensates its steps. If the function of
     * {@code onFailure} has thrown, the instance ends without that event.
     */
    public void cancel(String saga, Object key, String reason, String actor) throws SQLException {
        SagaKey instance = key(saga, key);
        act(instance, new SagaInput.Cancel(instance.key(), reason), "CANCEL", null, actor, reason);
    }

    /**
     * Continues an instance without its parked step, for example because the step was done by other means. Once the
     * pivot is sent, any step that waits can be skipped, and so can the rest of a loop.
     */
    public void skip(String saga, Object key, String step, String note, String actor) throws SQLException {
        SagaKey instance = key(saga, key);
        act(instance, new SagaInput.Skip(instance.key(), step), "SKIP", step, actor, note);
    }

    /**
     * Records that a step was undone by other means, and continues with the compensation of earlier steps. For a pivot
     * that got no answer, it records that the pivot has no effect, which fails the instance.
     */
    public void markCompensated(String saga, Object key, String step, String note, String actor) throws SQLException {
        SagaKey instance = key(saga, key);
        act(instance, new SagaInput.MarkCompensated(instance.key(), step), "MARK_COMPENSATED", step, actor, note);
    }

    private void act(
            SagaKey key, SagaInput input, String action, @Nullable String step, String actor, @Nullable String note)
            throws SQLException {
        requireText("actor", actor);
        if (note != null) {
            requireText("reason or note", note);
        }
        if (programs().model(key.saga()).isEmpty()) {
            throw new IllegalArgumentException(
                    "Saga %s is a hand-written decider. Pass it an input with submit(…)".formatted(key.saga()));
        }
        var command = new Command.SagaCommand(key, input);
        try {
            Sql.transact(queries().database(), transaction -> {
                StoredSaga stored = transactions().lock(transaction, command);
                if (stored == null) {
                    throw new NoSuchElementException(
                            "Saga %s has no instance with the key %s".formatted(key.saga(), key.key()));
                }
                // An instance that has failed already can only give up its final event.
                boolean givesUp = input instanceof SagaInput.Cancel
                        && stored.state() instanceof SagaState<?> state
                        && state.reason() != null
                        && SagaState.END.equals(stored.step());
                var giveUp = new Command.SagaCommand(key, new SagaInput.Skip(key.key(), SagaState.END));
                if (!transactions().apply(transaction, givesUp ? giveUp : command)) {
                    throw new IllegalStateException("%s has no effect on this instance of saga %s, which is %s%s"
                            .formatted(action, key.saga(), stored.status(), pastPivot(stored)));
                }
                Instant now = queries().clock().instant();
                return Sql.update(transaction, AUDIT, action, step, actor, note, now, key.saga(), key.key());
            });
        } catch (NonRetryableException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    private String pastPivot(StoredSaga stored) {
        return stored.state() instanceof SagaState<?> state && state.status().isActive()
                ? programs()
                        .model(stored.key().saga())
                        .flatMap(it -> it.sentPivot(state.steps(), state.reason()))
                        .map(" and has sent its pivot %s, so it can only go forward"::formatted)
                        .orElse("")
                : "";
    }

    private static void requireText(String what, String text) {
        if (text.isBlank() || text.length() > LONGEST_TEXT || text.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(
                    "The %s must be text of 1 to %s characters without a NUL character, but was blank or had %s"
                            .formatted(what, LONGEST_TEXT, text.length()));
        }
    }

    /**
     * Passes an input to a hand-written decider without blocking; see {@link dev.warren.messaging.Commands#submit}.
     *
     * @return completes after the commit with the instance's state, or with null if it does not exist
     */
    @SuppressWarnings("unchecked") // the definition's decider has produced the state
    public <S, I> CompletableFuture<@Nullable S> submit(DeciderDefinition<S, I, ?> saga, I input) {
        return parts.get()
                .engine()
                .apply(transactions().engine().command(saga.name(), input))
                .thenApply(stored -> stored == null ? null : (S) stored.state());
    }

    <T> boolean start(Connection transaction, SagaDefinition<T> saga, T data, @Nullable Invocation handling)
            throws SQLException {
        SagaOrigin origin = handling == null ? null : handling.origin();
        return transactions()
                .start(inSchema(transaction), transactions().engine().start(saga.name(), saga.start(data), origin));
    }

    /** @param preventsStart whether the cancellation is kept for an instance that has not started */
    boolean cancel(Connection transaction, SagaDefinition<?> saga, Object key, String reason, boolean preventsStart)
            throws SQLException {
        requireText("reason", reason);
        SagaKey instance = key(saga.name(), key);
        var command = new Command.SagaCommand(instance, new SagaInput.Cancel(instance.key(), reason));
        if (!preventsStart && !transactions().hasStarted(inSchema(transaction), command)) {
            throw new NoSuchElementException(
                    ("Saga %s has no instance with the key %s. To cancel one that may start later, call"
                                    + " cancelOrPreventSaga(…)")
                            .formatted(saga.name(), instance.key()));
        }
        return transactions().apply(inSchema(transaction), command);
    }

    private SagaKey key(String saga, Object key) {
        return new SagaKey(programs().get(saga).name(), SagaModel.keyText(saga, key));
    }

    private Connection inSchema(Connection transaction) {
        return Schema.of(queries().database()).on(transaction);
    }

    private SagaTransactions transactions() {
        return parts.get().transactions();
    }

    private Programs programs() {
        return transactions().engine().programs();
    }

    private SagaQueries queries() {
        return parts.get().queries();
    }
}
