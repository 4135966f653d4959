package dev.warren;

import dev.warren.internal.amqp.BrokerNames;
import dev.warren.internal.consume.Limits;
import dev.warren.internal.declarations.EventDefinition;
import dev.warren.internal.handlers.HandlerDefinition;
import dev.warren.internal.handlers.HandlerDefinition.Execution;
import dev.warren.internal.handlers.Invocation;
import dev.warren.internal.handlers.ListenerDeclaration;
import dev.warren.internal.support.Settings;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Transactions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Configures one handler. Call either {@link #transactional} or {@link #nonTransactional}; all other options are
 * optional. A value outside its range causes an {@link IllegalArgumentException}. Not thread-safe.
 *
 * {@snippet :
 * .handler("mail", OrderPlaced.class, handler -> handler
 *         .concurrency(16)
 *         .nonTransactional((order, message) -> mail.send(order, message.id())))
 * }
 *
 * @since 0.1.0
 */
public final class HandlerBuilder<E> {

    static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,119}");

    /** Handles an event in a transaction. Unlike a {@link Warren.Handler}, it may throw any checked exception. */
    @FunctionalInterface
    public interface Transactional<E> {

        /** Handles one event. Any exception rolls back the transaction and counts as a failed attempt. */
        void handle(E event, Warren.Transaction transaction) throws Exception;
    }

    /** Handles an event outside any transaction. */
    @FunctionalInterface
    public interface NonTransactional<E> {

        /** Handles one event. Any exception counts as a failed attempt. */
        void handle(E event, MessageMetadata message) throws Exception;
    }

    /**
     * Like {@link NonTransactional}, with the running service.
     *
     * @since 0.1.0
     */
    @FunctionalInterface
    public interface NonTransactionalWithWarren<E> {

        /** Handles one event. Any exception counts as a failed attempt. */
        void handle(E event, MessageMetadata message, Warren warren) throws Exception;
    }

    private final @Nullable String name;
    private final Class<E> event;
    private @Nullable Transactional<? super E> transactional;
    private @Nullable NonTransactionalWithWarren<? super E> nonTransactional;
    private int concurrency;
    private int batchSize = 1;
    private Duration batchTime = Duration.ZERO;
    private @Nullable Retries retries;
    private @Nullable Duration timeout;
    private @Nullable Transactions ownTransactions;
    private List<String> queues = List.of();
    Limits limits = Limits.NONE;

    /** Null for a plain handler, and for a listener with its own existing queues. */
    @Nullable
    ListenerDeclaration listener;

    boolean hasImplicitName;

    HandlerBuilder(@Nullable String name, Class<E> event) {
        if (name != null && !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "A handler's name must be 1 to 120 ASCII letters, digits, dots, hyphens or underscores, beginning with a letter or digit, but was \"%s\""
                            .formatted(name));
        }
        this.name = name;
        this.event = event;
    }

    /**
     * Sets a handler that runs in a transaction. Its database changes, the events it publishes and the inbox entry that
     * detects duplicates are committed together, so each event takes effect exactly once.
     */
    public HandlerBuilder<E> transactional(Transactional<? super E> handler) {
        transactional = Objects.requireNonNull(handler, "handler");
        return this;
    }

    /**
     * Sets a handler that is called at least once for each event, on dedicated threads and without holding a database
     * connection. Use it for calls to other systems. After a crash the call may be repeated, so pass
     * {@link MessageMetadata#id()} to the other system as an idempotency key.
     */
    public HandlerBuilder<E> nonTransactional(NonTransactional<? super E> handler) {
        Objects.requireNonNull(handler, "handler");
        return nonTransactionalWithWarren((received, message, warren) -> handler.handle(received, message));
    }

    /**
     * Like {@link #nonTransactional}, for a handler that publishes with {@link Warren#transact} or sends requests. It
     * gets the object that {@link WarrenBuilder#start()} returns, so it needs no field that may not be assigned yet.
     *
     * @since 0.1.0
     */
    public HandlerBuilder<E> nonTransactionalWithWarren(NonTransactionalWithWarren<? super E> handler) {
        nonTransactional = Objects.requireNonNull(handler, "handler");
        return this;
    }

    /**
     * Makes a named handler consume plain JSON from these existing queues, and nothing else. No other handler gets
     * their messages. Warren neither declares nor binds the queues.
     *
     * <p>Duplicates are detected separately in each queue, by the {@code message_id} property. A message without one is
     * handled at least once. If the handler has several event types, a message selects its type by the class name, the
     * event name or an alias in its {@code __TypeId__} header or {@code type} property. To choose another id or
     * selection, also name the queue in {@link WarrenBuilder#consumes(Class, java.util.function.Consumer)}.
     *
     * <p>Retries and dead letters belong to this exact list of queues, so resolve them before you change it. If each
     * instance has its own queue, a retry returns to that instance, but a redrive goes to any.
     */
    public HandlerBuilder<E> queues(String... names) {
        if (name == null) {
            throw new IllegalArgumentException(
                    "A handler of %s with queues(…) needs a name. Add it with handler(name, …)"
                            .formatted(event.getName()));
        }
        if (names.length == 0) {
            throw invalid(name, "needs at least one name in queues(…)");
        }
        queues = Stream.of(names)
                .map(it -> BrokerNames.checkNotEmpty("A queue name", it))
                .distinct()
                .sorted()
                .toList();
        return this;
    }

    /**
     * Gives the handler a dedicated queue and this many threads in each instance, from 1 to 1,000. Ordered events stay
     * in order for each subject. By default, transactional handlers share one thread, and a non-transactional handler
     * has one dedicated thread.
     *
     * <p>All handlers together use at most {@code messaging.handlers.connections} connections. One is reserved for the
     * shared thread, and one for each handler with dedicated threads. Warren reads the size of HikariCP, Tomcat JDBC,
     * DBCP and c3p0 pools, and otherwise assumes 10. Bodies above 16 KiB share an eighth of the heap, so a stuck
     * handler that holds many delays those of other handlers.
     */
    public HandlerBuilder<E> concurrency(int threads) {
        Settings.between("concurrency", threads, 1, 1_000);
        concurrency = threads;
        return this;
    }

    /**
     * Handles several events in one transaction. A batch contains only events that have already arrived; the handler
     * never waits for more. If one event fails, the batch is rolled back and each event is handled again individually,
     * so use batches only if the handler has no side effects outside the database. A batch of ordered events has
     * at most one for each subject. Non-transactional handlers cannot use batches.
     *
     * @param size the maximum number of events in a transaction, from 1 to 10,000; the default is 1
     * @param time the time after which no more events are added to the transaction, from 1 ms to 1 minute
     */
    public HandlerBuilder<E> batch(int size, Duration time) {
        Settings.between("batch size", size, 1, 10_000);
        Settings.between("batch time", time, Duration.ofMillis(1), Duration.ofMinutes(1));
        batchSize = size;
        batchTime = time;
        return this;
    }

    /** Sets the retry schedule. The default is the event's {@linkplain WarrenBuilder#retries schedule}. */
    public HandlerBuilder<E> retries(Retries retries) {
        this.retries = Objects.requireNonNull(retries, "retries");
        return this;
    }

    /**
     * Sets how long a call may run before it is reported in health, metrics and the log, from 1 ms to 1 day. The call is
     * not interrupted. The default is {@code messaging.handlers.timeout}, 60 seconds.
     *
     * <p>The service stays ready meanwhile. While a transactional handler runs, its name is appended to
     * {@code application_name} in {@code pg_stat_activity}.
     *
     * <p>RabbitMQ's own {@code consumer_timeout} also counts the wait behind prefetched messages, so keep
     * {@code messaging.prefetch} times the duration of a call below it. If it expires, Warren consumes again. A running
     * call still commits, and the inbox skips the redelivery.
     */
    public HandlerBuilder<E> timeout(Duration timeout) {
        Settings.between("timeout", timeout, Duration.ofMillis(1), Duration.ofDays(1));
        this.timeout = timeout;
        return this;
    }

    /**
     * Sets how this handler's transactions are started and committed, for example at another isolation level. The
     * default is the service's {@linkplain WarrenBuilder#transactions way}.
     */
    public HandlerBuilder<E> transactions(Transactions transactions) {
        ownTransactions = Objects.requireNonNull(transactions, "transactions");
        return this;
    }

    /**
     * Starts at most this many messages in each period, counted separately in each instance. The others wait on the
     * broker and use no attempts. The handler gets a dedicated queue, and cannot use batches.
     *
     * @param messages from 1 to 1,000,000
     * @param period from 1 ms to 1 minute
     */
    public HandlerBuilder<E> rateLimit(int messages, Duration period) {
        limits = limits.withRate(messages, period);
        return this;
    }

    /**
     * Stops calling the handler in an instance in which ten different messages have failed without a success in between.
     * Those failures do not count as attempts. Messages then wait, and one is tried every five seconds until one
     * succeeds. An exception that is not retried, such as {@link dev.warren.messaging.NonRetryableException}, never
     * opens the breaker. The handler gets a dedicated queue, and cannot use batches.
     *
     * <p>A failure does count if five seconds without a call follow it before the breaker opens. With little traffic,
     * choose a schedule that outlasts an outage. Health lists the breaker under {@code circuitBreakers}, and a rate
     * limit under {@code rateLimits}.
     */
    public HandlerBuilder<E> circuitBreaker() {
        limits = limits.withCircuitBreaker();
        return this;
    }

    Class<E> event() {
        return event;
    }

    @Nullable
    String name() {
        return name;
    }

    String storedName() {
        return name == null ? "" : name;
    }

    /**
     * @param received the handler's event, or an older version that is upcast to it
     * @param transactions gives a handler its view of an invocation
     */
    HandlerDefinition build(
            EventDefinition received, Retries usual, Function<Invocation, HandlerTransaction> transactions) {
        String type = received.name();
        boolean ordered = received.ordered();
        var inTransaction = transactional;
        var outside = nonTransactional;
        HandlerDefinition.Body body;
        if (inTransaction != null && outside == null) {
            body = new HandlerBody.Transactional<>(event, inTransaction, transactions);
        } else if (outside != null && inTransaction == null) {
            body = new HandlerBody.NonTransactional<>(event, outside, transactions);
        } else {
            throw invalid(type, "needs exactly one of transactional(…) and nonTransactional(…)");
        }
        if (batchSize > 1 && outside != null) {
            throw invalid(type, "cannot use batches, because it has no transaction; remove the batch size");
        }
        if (batchSize > 1 && !limits.isEmpty()) {
            throw invalid(type, "cannot use batches with a rate limit or a circuit breaker; remove the batch size");
        }
        if (ownTransactions != null && outside != null) {
            throw invalid(type, "has no transaction; remove transactions(…)");
        }
        int threads = outside == null && limits.isEmpty() ? concurrency : Math.max(1, concurrency);
        var execution = new Execution(outside == null, threads, batchSize, batchTime);
        return new HandlerDefinition(
                name,
                type,
                ordered,
                execution,
                retries == null ? usual : retries,
                timeout,
                body,
                ownTransactions,
                limits,
                queues);
    }

    private IllegalArgumentException invalid(String type, String problem) {
        return new IllegalArgumentException("Handler %s %s".formatted(name == null ? type : name, problem));
    }
}
