package dev.warren;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Warren.Handler;
import dev.warren.internal.amqp.Tls;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.codec.Jackson2Codec;
import dev.warren.internal.decider.DeciderService;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.publish.RecurringEvent;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Effects;
import dev.warren.messaging.PublishInterceptor;
import dev.warren.messaging.Retries;
import dev.warren.messaging.States;
import dev.warren.messaging.database.Transactions;
import dev.warren.messaging.recovery.QueueReport;
import dev.warren.messaging.requests.Answer;
import dev.warren.messaging.requests.Request;
import dev.warren.saga.DeciderDefinition;
import dev.warren.saga.Effect;
import dev.warren.saga.EffectHandler;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaReport;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;

/**
 * Configures and starts a service. Obtain a builder from {@link Warren#service}. Only {@link #database} and
 * {@link #broker} are required. Not thread-safe.
 *
 * @since 0.1.0
 */
public final class WarrenBuilder {

    private final Description service;
    private final EngineOptions engineOptions;
    private final ServiceInspector inspector;
    private Duration startupTimeout = Duration.ofMinutes(1);

    WarrenBuilder(String name) {
        service = new Description(name);
        engineOptions = new EngineOptions(service);
        inspector = new ServiceInspector(service, engineOptions);
    }

    /**
     * Sets the service's PostgreSQL database. Warren creates its outbox, inbox and other tables there.
     *
     * <p>Warren returns each connection without an open transaction, and with the auto-commit mode, isolation level,
     * read-only flag, schema and network timeout that it had. It cannot undo a {@code SET} statement. It closes a
     * connection on which a write fails because the server is read-only, so that the pool follows a failover.
     * Behind PgBouncer, its {@code server_login_retry}, 15 seconds by default, adds to the time of a failover.
     *
     * <p>A thread holds a connection only for a transaction, or for up to 100 ms while its handler has a backlog.
     *
     * <p>If a statement has had no response for 12 seconds, Warren asks the server about its session. A slow statement
     * continues. A lost connection is closed, its session is ended, and Warren repeats its own work. Health only
     * reports the stall if the pool hangs while it connects, or if a handler's statement is blocked while it sends its
     * values. Behind a pooler, the lost session keeps its locks until the pooler or the server ends it.
     *
     * <p>So that a frozen instance releases its locks, Warren sets {@code idle_in_transaction_session_timeout} to 20
     * seconds in its own transactions, and in yours once they publish an ordered or erasing event, or change a saga. A
     * running instance renews it every five seconds, so a slow handler is not affected. A session's own timeout of up
     * to a minute is kept. Set one if you read from {@code COPY TO STDOUT} for over 15 seconds, which blocks the
     * renewal.
     *
     * <p>If the pool's user changes, as with Vault, give all users one owner for the tables with
     * {@code alter role USER set role = OWNER}. Also grant them {@code pg_read_all_stats} and
     * {@code pg_signal_backend}, so that Warren can end a lost session.
     *
     * <p>Events work with any database encoding. A saga's data keeps its value too, but a saga cannot start with a key
     * that has a character which the encoding lacks.
     */
    public WarrenBuilder database(DataSource database) {
        engineOptions.database = database;
        return this;
    }

    /**
     * Sets how the transactions of handlers are started and committed, for example through Jdbi. They must use the same
     * database as {@link #database}. The default is plain JDBC.
     */
    public WarrenBuilder transactions(Transactions transactions) {
        engineOptions.transactions = transactions;
        service.managesTransactions = transactions != null;
        return this;
    }

    /**
     * Sets the address of the RabbitMQ broker.
     *
     * @param uri {@code amqp://user:password@host:5672/vhost}, or {@code amqps://…} for TLS
     * @throws IllegalArgumentException if the URI is invalid
     */
    public WarrenBuilder broker(String uri) {
        return broker(EngineOptions.connectionFactory(uri));
    }

    /**
     * Sets the broker by its connection factory, for options such as TLS and timeouts. Warren turns off the factory's
     * automatic recovery and handles reconnection, so do not share the factory with other code.
     *
     * <p>Warren needs {@code com.rabbitmq:amqp-client} 5.22.0 or newer, and 5.37.0 or newer for a factory with TLS. It
     * limits the heartbeat interval to 15 seconds, connecting to 10 seconds, and the wait for a reply to 30 seconds.
     * A recovery, and the measurement of the journal's age every five minutes, each open a further connection while
     * they read the journal.
     */
    public WarrenBuilder broker(ConnectionFactory broker) {
        return broker(broker, List.of(new Address(broker.getHost(), broker.getPort())));
    }

    /**
     * Like {@link #broker(ConnectionFactory)}, for a cluster.
     *
     * @param nodes the addresses of the cluster's nodes, which are tried in random order
     */
    public WarrenBuilder broker(ConnectionFactory broker, List<Address> nodes) {
        Tls.requireVerification(broker);
        engineOptions.broker = broker;
        engineOptions.nodes = nodes;
        return this;
    }

    /** Names an event whose class cannot be annotated with {@link Event}. Its subject is its first field. */
    public WarrenBuilder event(Class<?> type, String name) {
        return event(type, name, options -> {});
    }

    /**
     * Like {@link #event(Class, String)}, with the other options of {@link Event}. It replaces an annotation.
     *
     * @throws IllegalArgumentException if the name does not have the form {@code order.placed.v1}
     */
    public <E> WarrenBuilder event(Class<E> type, String name, Consumer<EventBuilder<E>> options) {
        var event = new EventBuilder<>(type, name);
        options.accept(event);
        service.named.put(type, event.build());
        return this;
    }

    /**
     * Declares an event that this service publishes to an existing exchange as plain JSON, instead of to Warren's
     * exchange and the journal.
     *
     * {@snippet :
     * .publishes(TripBooked.class, to -> to.exchange("travel").routingKey("booked"))
     * }
     */
    public <E> WarrenBuilder publishes(Class<E> event, Consumer<DestinationBuilder<E>> destination) {
        var to = new DestinationBuilder<>(event);
        destination.accept(to);
        service.routing.destinations.put(event, to.build());
        return publishes(event);
    }

    /**
     * Declares the events that this service publishes. Each goes to the exchange that is named after the prefix of its
     * name, such as {@code order.events} for {@code order.placed.v1}. Other services may publish to the same exchange.
     *
     * <p>A service may publish several prefixes, and consume its own events. While one bound queue is full, the other
     * queues get each event at once, and a duplicate for each further attempt. An event that exceeds the broker's
     * {@code max_message_size} or {@code frame_max} becomes a dead letter with the handler {@code SERVICE/(outbox)}. If
     * you discard an ordered one, {@linkplain HeldEvents#skip skip} it in each consumer.
     */
    public WarrenBuilder publishes(Class<?>... events) {
        service.published.addAll(List.of(events));
        return this;
    }

    /**
     * Confirms that no consumer reads some fields which earlier releases published under this event's name. Without it,
     * {@link #start()} and {@link #check()} refuse a class that lacks such a field. Once this release has started, later
     * ones no longer need the call. For a consumed class, it confirms that a new field of the same type is not the
     * removed one under another name.
     *
     * <p>Warren compares the names in the JSON, up to six levels deep. That includes the fields of sealed subtypes, and
     * of those in a {@code @JsonSubTypes}. It does not see what your own serializer or
     * {@link #codec} writes. The Spring starter infers what an application publishes, so it checks a class that also
     * has a listener only after the service has published such an event.
     *
     * @param fields the paths that the refusal lists, such as {@code lines.price}; each includes the fields within it
     */
    public WarrenBuilder removedFields(Class<?> event, String... fields) {
        service.removeFields(event, List.of(fields));
        return this;
    }

    /**
     * Adds the unnamed handler of an event type, with default options: each event is handled in a separate transaction,
     * on a thread that is shared with other handlers. A sealed type that is no event stands for the events it permits.
     *
     * @throws IllegalArgumentException if the type already has an unnamed handler
     */
    public <E> WarrenBuilder on(Class<E> event, Handler<? super E> handler) {
        return handler(event, options -> options.transactional(handler));
    }

    /**
     * Adds the unnamed handler of an event type, with options. It uses the same inbox entries as a handler added with
     * {@link #on}, so a release can change the options without handling an event twice.
     *
     * <p>With dedicated threads, it has the queue {@code SERVICE.handler.EVENT.events}, where {@code EVENT} is the
     * event's name. For a sealed type, each permitted class counts as one handler, and these share only the rate limit.
     * If it returns to the shared thread and you delete that queue, its waiting retries follow it.
     *
     * @throws IllegalArgumentException if the type already has an unnamed handler
     */
    public <E> WarrenBuilder handler(Class<E> event, Consumer<HandlerBuilder<E>> options) {
        service.addHandler(null, event, options);
        return this;
    }

    /**
     * Adds a named handler, which has a separate queue, inbox entries, retries and dead letters. An event type can have
     * any number of named handlers, and one name can be used for several event types. The name is stored, so renaming a
     * handler creates a new handler. The start is refused if a new name handles a type that a running instance handles
     * under a name that this one lacks, unless the two instances differ in {@code messaging.handlers.worker}.
     *
     * <p>A name that is used for several types receives their ordered events in order. If named handlers replace an
     * unnamed one, each gets its backlog.
     *
     * <p>Instances may have different handlers, and learn of each other's within ten seconds. An instance postpones a
     * message for one that has its handler, which can take several deliveries. A handler counts as removed when an
     * instance has run for ten minutes without seeing it. Its messages in the service's queue then become dead letters,
     * and ordered events no longer wait for its types. To confirm a removal earlier, stop the handler's instances and
     * run {@code update warren_instances set removed_before = now()}.
     *
     * <p>A named handler gets copies of a shared existing queue's messages from the instances that have learned of it,
     * until you delete its own queue. An unnamed handler that counts as removed gets no more events of a type that has
     * named handlers.
     *
     * <p>If you delete a handler's queue while its retries wait, they become dead letters once it counts as removed.
     * Retries from before a move to another broker keep waiting instead, and the health detail {@code refused} reports
     * them. Run an instance with that handler until they are done.
     *
     * @param name 1 to 120 ASCII letters, digits, dots, hyphens or underscores, beginning with a letter or digit
     * @throws IllegalArgumentException if the name is invalid or is already used for this event type
     */
    public <E> WarrenBuilder handler(String name, Class<E> event, Consumer<HandlerBuilder<E>> options) {
        service.addHandler(Objects.requireNonNull(name, "name"), event, options);
        return this;
    }

    /**
     * Adds a saga, and declares the events that it publishes and consumes. It has a separate queue, inbox entries and
     * dead letters, and Warren stores its instances. A service can have any number of sagas beside its handlers.
     *
     * <p>A saga ignores the events that are replayed from the journal. If a release removes an event from a saga, also
     * unbind it and its wildcard, such as {@code order.placed.*}, from the saga's queue. Each such message may be meant
     * for a newer release, so it delays the saga's deadlines for a minute.
     *
     * @throws IllegalArgumentException if the service already has a saga with this name
     */
    public WarrenBuilder saga(SagaDefinition<?> saga) {
        var model = saga.model();
        service.sagas.add(model);
        service.published.addAll(model.published());
        service.consumed.addAll(model.consumed());
        return this;
    }

    /** Like {@link #saga(SagaDefinition)}, for a hand-written decider. */
    public WarrenBuilder saga(DeciderDefinition<?, ?, ?> saga) {
        var model = saga.model();
        service.sagas.add(model);
        service.published.addAll(model.published());
        service.consumed.addAll(model.consumed());
        return this;
    }

    /**
     * Lets the service start although a saga that it no longer has still has active instances. They never end, and are
     * not listed, deleted or erased. Delete the saga's queue, {@code SERVICE.handler.saga.NAME.events}, which keeps
     * filling.
     */
    public WarrenBuilder removedSaga(String name) {
        service.sagas.removed.add(name);
        return this;
    }

    /**
     * Adds the code that performs an effect of the sagas.
     *
     * @throws IllegalArgumentException if the effect already has a handler
     */
    public WarrenBuilder effect(EffectHandler handler) {
        service.sagas.add(handler);
        return this;
    }

    /** A shortcut for {@code effect(effect.handledBy(action))}. */
    public <Q> WarrenBuilder effect(Effect<Q> effect, Effect.Action<? super Q> action) {
        return effect(effect.handledBy(action));
    }

    /** A shortcut for {@code effect(effect.handledBy(call))}. */
    public <Q, R> WarrenBuilder effect(Effect.WithResult<Q, R> effect, Effect.Call<? super Q, ? extends R> call) {
        return effect(effect.handledBy(call));
    }

    /**
     * Checks before a deployment that this release can continue the stored sagas. It needs only the {@link #database},
     * and changes nothing. It reads every active instance, whereas {@link #start()} waits only for a sample.
     *
     * <p>That sample has the 250 oldest and the 250 newest instances of each status and step, or all if a step has lost
     * a request, a reply or a compensation. After a change, Warren checks the rest in the background, and reports
     * problems in the log and the health detail {@code storedSagas}. Only this method and {@link #check} read the
     * instances that have not started, which drop a kept event that the saga no longer consumes.
     *
     * @return the problems, each with its number of instances; empty if there are none
     */
    public List<String> checkSagas() throws SQLException {
        return inspector.checkSagas();
    }

    /**
     * Checks this build against its {@link #database} and {@link #broker}, for use before a deployment: privileges,
     * migrations, the pool, broker permissions, stored sagas and events, whether the database and the broker have the
     * same history, and, with {@code messaging.management-uri}, policies and limits. It changes nothing and takes no
     * event from a queue. It blocks, for each part of the check at most for the {@link #startupTimeout}.
     *
     * <p>It decodes up to 50,000 stored messages of each kind and 2,000 entries at each end of the journal, but none in
     * a queue. The management URI may have a path prefix. Warren signs in there with the broker connection's password
     * or OAuth 2 token, or with the URI's own {@code user:password@}, which a certificate login needs. A running
     * service with that URI checks the policies every 30 seconds, and reports them under {@code policies} in its
     * health.
     *
     * @return each problem with its remedy, after a stable code such as {@code BROKER_PERMISSION:}. A part that was not
     *     checked is listed as {@code NOT_CHECKED:}, or as {@code SAMPLED:} if only some of its events were decoded.
     *     Empty if everything was checked and passed
     * @throws IllegalArgumentException if the configuration is incomplete or inconsistent
     */
    public List<String> check() throws InterruptedException {
        return inspector.check(startupTimeout);
    }

    /**
     * Reports for each event queue whether the journal could bring its messages back after a purge. Call it during a
     * restore, while the service is stopped, on a builder that has all its handlers. It needs only the {@link #broker},
     * and blocks while it reads the journal. It removes no message, but up to 2,000 of each queue count as redelivered.
     * Call it once, because repeated inspections reorder a backlog.
     *
     * @throws IOException if the broker is unavailable
     */
    public List<QueueReport> inspectQueues() throws IOException, InterruptedException {
        return inspector.inspectQueues();
    }

    /**
     * Lists the saga instances whose commands or compensations a restore has undone. Call it before the restored service
     * starts. It needs the {@link #database} and the {@link #broker}, reads the journal, and changes nothing. It does
     * not see calls, commands outside the journal, or hand-written deciders.
     *
     * @param snapshot the time of the backup
     * @throws IOException if the broker is unavailable, or its journal has dropped entries from after the snapshot
     */
    public List<SagaReport> inspectSagas(Instant snapshot) throws IOException, SQLException, InterruptedException {
        return inspector.inspectSagas(snapshot);
    }

    /** Adds an interceptor around every handler. The one added first is the outermost. */
    public WarrenBuilder consumeInterceptor(ConsumeInterceptor interceptor) {
        service.consumeInterceptors.add(Objects.requireNonNull(interceptor, "interceptor"));
        return this;
    }

    /** Adds an interceptor for {@code publish} and {@code publishAt}. Interceptors run in the order they were added. */
    public WarrenBuilder publishInterceptor(PublishInterceptor interceptor) {
        service.publishInterceptors.add(Objects.requireNonNull(interceptor, "interceptor"));
        return this;
    }

    /**
     * Declares the {@link Event} records that the service's {@linkplain #start(Decider, States) decider} consumes. A
     * service with handlers does not need it.
     */
    public WarrenBuilder consumes(Class<?>... events) {
        service.consumed.addAll(List.of(events));
        return this;
    }

    /**
     * Makes the handlers of an event receive it as plain JSON from an existing queue or exchange, instead of from
     * Warren's exchange. Call it once for each source. Each handler gets the messages of all sources, unless it names its
     * {@linkplain HandlerBuilder#queues own queues}.
     *
     * {@snippet :
     * .consumes(Paid.class, from -> from.queue("legacy.paid").idFromField("paymentId"))
     * }
     */
    public WarrenBuilder consumes(Class<?> event, Consumer<SourceBuilder> source) {
        var from = new SourceBuilder(event);
        source.accept(from);
        service.routing.sources.add(from);
        return consumes(event);
    }

    /**
     * Also consumes an old version of an event, and converts it before it reaches the handlers or the decider of the
     * newer version. Upcasts can be chained. If the function throws, the message becomes a dead letter immediately.
     *
     * <p>{@link dev.warren.messaging.MessageMetadata#type()} is the version that was received.
     *
     * <p>Each handler's queue is bound to all versions of its events, with a key such as {@code order.placed.*}, which
     * topic permissions must let the service read. A version that the handler lacks waits a minute for a newer
     * instance, and then becomes its dead letter. If an unnamed handler has its own threads for several versions, or a
     * handler gets one version from a source, only the 20 versions before and after the newest are bound.
     *
     * <p>A publisher can also send both versions, with the same subject and in one transaction. A handler then skips the
     * version that it lacks. With an upcast it gets the older one, and skips the newer. Separate handlers for the two
     * are both called. Keep the upcast until the publisher stops sending the older version. If a release removes that
     * version sooner, or adds it later, the copies from around that time become dead letters.
     *
     * @throws IllegalArgumentException if the old version already has an upcast, or the upcasts form a cycle
     */
    public <O, N> WarrenBuilder upcast(Class<O> old, Class<N> newer, Function<? super O, ? extends N> convert) {
        service.addUpcast(old, newer, convert);
        return this;
    }

    /**
     * Makes an event erase its subject's personal data from Warren's tables, in the transaction that handles the event
     * or that passes it to {@code publish}. Dead letters and earlier delayed and held events about the person are
     * deleted, later dead letters are not stored, and no handler gets an event that was published before the erasing
     * transaction. That costs a query for each event that may be erased. The journal cannot be erased; see
     * {@link Event#journal()}.
     *
     * <p>An event is about the person who is its subject, or whose UUID is the only one in a message without a
     * subject. The start is refused if a class has a UUID besides its subject, or the person's id is not a UUID. Use
     * {@link #erasesSubjectOn(Class, Class...)} then.
     *
     * <p>The commands, replies and compensations of a saga with steps are never dropped. Their dead letters stay, with
     * a remark in their reason, until they are resolved and their retention ends. A decider gets every event.
     *
     * <p>The service must publish the event, or have a transactional handler, a saga or a decider for it. The
     * transaction searches the 200 oldest dead letters. The others follow in the background, also after a restart, and
     * cannot be redriven meanwhile. An erased held event counts as skipped. An audit row without the content remains
     * for each message, and the subject's UUID stays in {@code erased_subjects}.
     *
     * <p>A later event about the person that keeps failing is lost, because it gets no dead letter. Warren does not
     * erase a dead letter of the erasing event, delayed events that are published in or after its transaction, a note
     * on a dead letter whose retention has ended, or your tables and logs. It finds another publisher's CloudEvent by
     * its {@code subject}, which must be the id alone. It does not see a UUID in {@code data_base64} or in UTF-16 text.
     *
     * <p>If the erasing event is delayed, it erases only in the services that consume it.
     */
    public WarrenBuilder erasesSubjectOn(Class<?> event) {
        return erasesSubjectOn(event, new Class<?>[0]);
    }

    /**
     * Like {@link #erasesSubjectOn(Class)}, but never erases an event of a class that is not listed. A UUID erases
     * a listed event that has it as its subject or anywhere in its body, and the sagas whose key it is. Any other id
     * erases the listed events and sagas whose subject or key it is. Both erase the sagas that use {@code erasedWith}.
     *
     * <p>A {@code String} needs the list even if it holds a UUID, and so does a subject that a function computes. The
     * classes may hold the id as different types, such as a number, its text, or a class with one field. If the id is
     * not a UUID, an erasing event with the header {@code tenant} spares the events of other tenants.
     *
     * <p>A login or an address can get a new owner. For such a text, Warren therefore keeps the dead letter of an event
     * that is published after the erasure, until the next erasure. That includes what active sagas and waiting events
     * still publish about the erased person. A text that holds a number or a UUID stays erased.
     *
     * @param aboutPerson the events that belong to the person, and the data classes of the sagas whose key is; pass
     *     the erasing event itself if there are none
     */
    public WarrenBuilder erasesSubjectOn(Class<?> event, Class<?>... aboutPerson) {
        service.erasingEvent = event;
        service.aboutErased = List.of(aboutPerson);
        return this;
    }

    /**
     * Records spans for publishing, handling and requests. With Micrometer Tracing, pass the instance behind its
     * OpenTelemetry bridge. By default, trace context is propagated but no spans are recorded.
     */
    public WarrenBuilder tracing(OpenTelemetry telemetry) {
        engineOptions.tracing = new Tracing(telemetry);
        return this;
    }

    /**
     * Sets the retry schedule for the handlers of an event type. {@link HandlerBuilder#retries} overrides it for one
     * handler. The default is {@link Retries#DEFAULT}.
     */
    public WarrenBuilder retries(Class<?> event, Retries retries) {
        service.retries.put(event, retries);
        return this;
    }

    /** Adds the handler for one type of request, which other services send with {@link Warren#ask}. */
    public <Q, A> WarrenBuilder answers(Request<Q, A> request, dev.warren.messaging.requests.Handler<Q, A> handler) {
        service.answers.add(new Answer<>(request, handler));
        return this;
    }

    /**
     * Makes a new service consume past events. On its first start, the service handles the events in the journal (a
     * RabbitMQ stream that keeps recently published events) and then continues with its queue. By default, a service
     * receives only the events that are published after its queue was bound.
     *
     * <p>What its handlers publish is new for all consumers. A handler with its own queue gets past and live events
     * mixed, unless they are ordered. Another instance with further handlers catches up only within ten minutes of the
     * first, and only beside a running instance that has a handler which it lacks. To repeat the catch-up, delete the
     * row in {@code caught_up} and restart.
     *
     * <p>An instance that crashes during the catch-up, or starts before it has finished, reads the journal from its
     * beginning, and the inbox skips what was handled. The broker user must be allowed to read the journal and to
     * publish to the exchange {@code SERVICE.own}, through which a bookmark marks the end of the past events. If the
     * service may not bind the journal, an administrator must bind the queue {@code events.journal} to that exchange
     * with the routing key {@code events.journal}.
     */
    public WarrenBuilder catchesUp() {
        service.catchesUp = true;
        return this;
    }

    /**
     * Publishes an event on a schedule. Each occurrence is published once, regardless of the number of instances. If
     * occurrences are missed because no instance is running, at most one of them is published at the next start.
     *
     * {@snippet :
     * .recurring(now -> now.truncatedTo(ChronoUnit.DAYS).plus(1, ChronoUnit.DAYS), DayEnded::new)
     * }
     *
     * <p>A function that throws at startup fails the start. Later, health reports its exception and it is called again
     * every second. An occurrence whose time passes meanwhile is skipped. For a local time of day, use
     * {@code ZonedDateTime.of(date, time, zone)}, which moves a time that daylight saving skips, and takes the first of
     * a repeated one.
     *
     * <p>If the database's clock is set back, the events are rescheduled as at a restart. A time that is published
     * again has the same message id, so consumers skip it.
     *
     * @param next returns the first scheduled time after the given time
     * @param event creates the event for a scheduled time
     */
    public WarrenBuilder recurring(UnaryOperator<Instant> next, Function<Instant, ?> event) {
        service.repeats.add(new RecurringEvent(next, event));
        return this;
    }

    /**
     * Like {@link #recurring(UnaryOperator, Function)}, with a name by which later releases recognize the schedule. An
     * unnamed schedule is recognized by its event type, so use names if several schedules publish the same type.
     *
     * <p>The instance that started last decides about the pending occurrence. One that is already due is always
     * published.
     *
     * <ul>
     *   <li>If a fixed schedule changes, the occurrence moves to the nearest new time, unless that has passed. An added
     *       time can be mistaken for a moved one, and is then skipped once.
     *   <li>If a relative schedule such as {@code now -> now.plusSeconds(60)} changes, the occurrence keeps its time,
     *       unless the new one is earlier.
     *   <li>If no running instance declares the event, its occurrence is withdrawn.
     *   <li>Naming an unnamed event keeps its time. After a renaming, both events are published while both releases
     *       run.
     * </ul>
     *
     * @param name unique in the service; 1 to 100 characters without {@code #}
     * @throws IllegalArgumentException if the name is invalid or already used
     */
    public WarrenBuilder recurring(String name, UnaryOperator<Instant> next, Function<Instant, ?> event) {
        service.repeats.add(RecurringEvent.named(name, next, event, service.repeats));
        return this;
    }

    /**
     * Sets the mapper that serializes and deserializes events; Warren uses it unchanged. The default mapper supports
     * {@code java.time} and {@code Optional}, and ignores unknown properties.
     *
     * <p>The default mapper keeps the offset of a time, and the scale and up to 1,000 digits of a {@code BigDecimal}.
     * It writes a {@code ZonedDateTime} in RFC 3339, and the zone of one in a record in the additional property
     * {@code $zones}, so your own mapper must ignore unknown properties too. It reads a missing or null
     * {@code Optional} as empty. A map key, Protobuf and Jackson 3 keep only the offset of a {@code ZonedDateTime}. If
     * the JSON would lose the zone in a class that the service also consumes, {@code publish} throws.
     *
     * <p>With either mapper, a message becomes a dead letter if a value would change, or has a form that the mapper
     * does not write and that no annotation explains. It also does if a key has two values, a primitive would get
     * null, a field's name differs only in case or separators, or no field is known. So does one that lacks a primitive
     * number without a default. If the publisher may omit zeros, as one without Warren or with {@code NON_DEFAULT} may,
     * that number is 0 instead. Your own deserializers and a {@link #codec} are not checked.
     */
    public WarrenBuilder json(ObjectMapper json) {
        service.json = json;
        service.codec = new Jackson2Codec(json);
        return this;
    }

    /** Sets how events are converted to JSON and back, for libraries other than Jackson 2. */
    public WarrenBuilder codec(EventCodec codec) {
        service.codec = new CustomCodec(Objects.requireNonNull(codec, "codec"));
        return this;
    }

    /** Sets the registry for Warren's metrics, which {@link Warren#close} removes. The default is Micrometer's global registry. */
    public WarrenBuilder meterRegistry(MeterRegistry meters) {
        engineOptions.meters = meters;
        return this;
    }

    /**
     * Sets one of the {@code messaging.*} settings. The range of the value is checked by {@link #start()}.
     *
     * @param setting the setting's name, such as {@code messaging.batch-size}
     * @param value a value of the setting's type, such as an {@code Integer} or a {@code Duration}; text is not
     *     converted
     * @throws IllegalArgumentException if there is no such setting, or the value has the wrong type
     */
    public WarrenBuilder set(String setting, Object value) {
        engineOptions.set(setting, value);
        return this;
    }

    /**
     * Sets how long {@link #start()} waits for an unavailable database, and for the broker if it needs it. A running
     * migration is not limited by it. The default is 1 minute.
     */
    public WarrenBuilder startupTimeout(Duration startupTimeout) {
        this.startupTimeout = startupTimeout;
        return this;
    }

    /**
     * Starts the service. Blocks until Warren's tables are created or up to date, and connects to the broker in the
     * background, after a check of its permissions that takes five seconds at most. If the broker has answered that
     * check, the start may wait as long again for the queues of its handlers. It needs the broker only on the
     * first start with a handler for a new {@linkplain Event#ordered() ordered} event type. Use
     * {@link Warren#awaitBroker} to wait until the service consumes. The start reads the delayed events in the outbox
     * to find the recurring ones, so it takes longer if very many wait.
     *
     * <p>Consuming begins as this method returns, or just before in that first start. A handler that needs the result
     * should therefore {@linkplain HandlerBuilder#nonTransactionalWithWarren take it as a parameter}. A service that
     * consumes, answers requests or has recurring events keeps the JVM running until it is closed, unless the thread
     * factory of its {@code ConnectionFactory} creates daemon threads.
     *
     * @throws IllegalArgumentException if the configuration is incomplete or inconsistent
     * @throws IllegalStateException if the database cannot be used within the {@link #startupTimeout}; the message
     *     contains the reason; if {@link #checkSagas} finds a problem; or if the broker denies access to the
     *     service's own queues
     */
    public Warren start() throws InterruptedException {
        service.check().requireHandlers();
        service.check().requireReadableEvents();
        return new ServiceAssembly(service, engineOptions, startupTimeout).startHandlers(engineOptions.tableCheck);
    }

    /**
     * Like {@link #start()}, for a service that has only one {@link Decider}, with its own table. Declare the events
     * that the decider receives with {@link #consumes}.
     *
     * @param states loads and stores the decider's state, and finds expired deadlines
     */
    public <K extends Comparable<K>, S, I> Saga<I, S> start(Decider<K, S, I, Void> decider, States<K, S, I> states)
            throws InterruptedException {
        return startDecider(decider, states, Optional.empty());
    }

    /**
     * Like {@link #start(Decider, States)}, for a decider that calls other systems.
     *
     * @param effects performs each call after the decision that requested it is committed
     */
    public <K extends Comparable<K>, S, I, F> Saga<I, S> start(
            Decider<K, S, I, F> decider, States<K, S, I> states, Effects<I, F> effects) throws InterruptedException {
        return startDecider(decider, states, Optional.of(effects));
    }

    private <K extends Comparable<K>, S, I, F> Saga<I, S> startDecider(
            Decider<K, S, I, F> decider, States<K, S, I> states, Optional<Effects<I, F>> effects)
            throws InterruptedException {
        service.check().requireNoHandlers();
        service.check().requireReadableEvents();
        var checked = new DeciderService<>(participant(), contract(), decider, states, effects);
        return new ServiceAssembly(service, engineOptions, startupTimeout).startDecider(checked);
    }

    /**
     * Returns an AsyncAPI 3 document in JSON that describes the events that the service publishes and consumes. It
     * requires {@code com.github.victools:jsonschema-generator} on the class path. Test scope is enough if only a test
     * calls this method.
     *
     * <p>It needs version 4 of that library, and leaves out the events of existing queues and exchanges.
     */
    public String asyncApi() {
        return inspector.asyncApi();
    }

    /**
     * Returns RabbitMQ definitions in JSON for an administrator to import. They contain the service's exchanges, queues
     * and policies, and a broker user with the service's name and minimal permissions. The virtual host must exist.
     *
     * <p>Import them into the virtual host, because an import for the whole broker clears the user's password and
     * resets its permissions. Such an import ignores users, so the administrator creates the user with the listed
     * permissions. The definitions change no other queue or policy.
     *
     * <p>Each quorum queue has the arguments {@code x-overflow=reject-publish} and {@code x-delivery-limit=1000000000}.
     * A policy with the queue's name and priority 0 repeats them for a queue that already exists without arguments.
     * Such a queue can lose messages if another policy wins. Exclude it from that policy, or stop the service and its
     * publishers, delete the empty queue, and import the definitions again. To find these queues, run
     * {@code rabbitmqctl list_queues name arguments policy}.
     */
    public String definitions(String vhost) {
        return inspector.definitions(vhost);
    }

    /**
     * Gives Warren's own modules, such as the starters, an internal view of this builder. Applications do not need it.
     *
     * @throws ClassCastException if the builder has no view of this type
     */
    public <T> T unwrap(Class<T> type) {
        return type.cast(new BuilderHooks(service, engineOptions));
    }

    Participant participant() {
        return service.participant();
    }

    Contract<Object> contract() {
        return service.contract();
    }
}
