package dev.warren.internal.spi;

import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.codec.FrameworkHeaders;
import dev.warren.internal.handlers.ListenerDeclaration;
import dev.warren.internal.runtime.DeclaredEvents;
import dev.warren.internal.runtime.Hosting;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Sql;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** What the starters, the simulation and the tools need of a service's builder. Its {@code unwrap} returns this. */
public interface FrameworkHooks {

    /** Returns the description of the service from which its exchanges, queues and bindings are derived. */
    Participant participant();

    /** Returns the contract that names, serializes and deserializes the service's events. */
    Contract<Object> contract();

    /** Returns the events that the service's handlers and sagas consume. */
    Set<Class<?>> consumed();

    /** Returns the classes that the builder was given, without checking them. */
    DeclaredEvents declaredEvents();

    /** Makes the service use a host's contract, settings and clock, and start without waiting for its database. */
    void host(Hosting hosting);

    /** Lets the service publish these events, although it may be only a consumer of some. */
    void mayPublish(List<Class<?>> events);

    boolean hasSaga(String name);

    boolean hasBroker();

    /** Returns the classes on existing queues and exchanges, unless the application's own codec converts them. */
    List<Class<?>> plainJsonEvents();

    /** Refuses the event classes that a start would refuse. */
    void checkEventClasses();

    /**
     * Adds a handler for each listener. Pass all of an application's listeners, because their names depend on it.
     *
     * @param replaced those whose beans the application has replaced, which get no handler
     */
    void listeners(List<ListenerDeclaration> listeners, List<ListenerDeclaration> replaced);

    void codec(CheckedCodec codec);

    /**
     * Makes existing queues and exchanges use a framework's headers.
     *
     * @param types the class for each name that a received message may state as its type
     */
    void frameworkHeaders(Map<String, Class<?>> types, FrameworkHeaders sent);

    /** Leaves out the header {@code warren-json} on existing exchanges. */
    void omitMapperHeader();

    /** Returns whether it publishes to an existing exchange with {@code warren-json} for a mapper that was set. */
    boolean sendsMapperHeader();

    /**
     * Sets a check that runs after the migrations and before the instance is recorded. A result refuses the start. The
     * deployment check runs it too, without migrating.
     */
    void checkTables(Sql.Work<List<String>> problems);

    /**
     * Sets a check that runs before each attempt to migrate, on the tables of any release or on none. While it has a
     * result, nothing is migrated and the service is not ready.
     */
    void checkBeforeMigrations(Sql.Work<List<String>> problems);

    /** Makes health report these queues of the application while they have messages but no consumer. */
    void watchQueues(List<String> queues);

    /** Adds a framework's problem to the health details while it lasts. */
    void healthDetail(String key, Supplier<Optional<String>> problem);

    /** Lets a framework fail {@code awaitIdle} where its result would mislead a test. */
    void beforeAwaitIdle(Runnable check);
}
