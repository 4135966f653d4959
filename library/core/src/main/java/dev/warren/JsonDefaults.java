package dev.warren;

import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.FrameworkHeaders;
import dev.warren.internal.jdbc.Failures;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the application of a starter keep its JSON. The defaults for existing queues and exchanges changed after data
 * format 8, so they depend on the {@link ServiceOrigin}.
 */
final class JsonDefaults {
    private static final Logger log = LoggerFactory.getLogger(JsonDefaults.class);

    private final Description service;
    private final EngineOptions engineOptions;
    private boolean needsOrigin;
    private boolean isFromFormat8;

    /** The value of {@code warren.json} that keeps the JSON of format 8, or null if the property is set. */
    private @Nullable String advisedValue;

    JsonDefaults(Description service, EngineOptions engineOptions) {
        this.service = service;
        this.engineOptions = engineOptions;
    }

    void followOrigin(@Nullable String advisedValue) {
        needsOrigin = true;
        this.advisedValue = advisedValue;
    }

    /** Chooses only once, so that a service that is stopped and started again stays the same. */
    void chooseForStart(Duration timeout) throws InterruptedException {
        if (needsOrigin && engineOptions.onlyMigrates()) {
            // The event classes are still checked, and another mapper could refuse them.
            chooseForCheck();
        } else if (needsOrigin) {
            var known = read().filter(it -> it != ServiceOrigin.UNREGISTERED);
            choose(known.isPresent() ? known.get() : readAfterMigrations(timeout));
        }
    }

    /** Changes no table. The deployment check itself reports a database that cannot be read. */
    void chooseForCheck() {
        if (needsOrigin) {
            read().ifPresent(this::choose);
        }
    }

    private Optional<ServiceOrigin> read() {
        try {
            return Optional.of(Sql.transact(engineOptions.tables(), it -> ServiceOrigin.read(it, service.name)));
        } catch (SQLException | RuntimeException e) {
            log.debug("The tables cannot be read before the migrations: {}", Failures.reason(e));
            return Optional.empty();
        }
    }

    /**
     * Runs a start up to the check of the tables, where it is refused before any message is handled. It therefore waits
     * for the database and for other instances' migrations, and reports their failures, as every start does.
     */
    private ServiceOrigin readAfterMigrations(Duration timeout) throws InterruptedException {
        var origin = new CompletableFuture<ServiceOrigin>();
        try {
            new ServiceStarter(service, engineOptions, timeout).startHandlers(transaction -> {
                origin.complete(ServiceOrigin.read(transaction, service.name));
                return List.of("the mapper is not chosen yet");
            });
        } catch (IllegalStateException refused) {
            if (!origin.isDone()) {
                throw refused;
            }
        }
        return origin.resultNow();
    }

    private void choose(ServiceOrigin origin) {
        needsOrigin = false;
        isFromFormat8 = origin != ServiceOrigin.CURRENT;
        requireChoice();
        if (isFromFormat8) {
            if (advisedValue != null) {
                log.warn(
                        "{} keeps the JSON of data format 8, because its tables come from that format or an earlier one."
                                + " Set warren.json={} to keep it also in tests and on a new database",
                        service.name,
                        advisedValue);
            }
            useFormat8();
        }
    }

    void useFormat8() {
        if (service.codec instanceof JacksonCodec(CheckedCodec checked)) {
            service.codec = new JacksonCodec(checked.asInFormat8());
        }
        service.routing.typeNames = TypeNames.NONE;
        service.routing.frameworkHeaders = FrameworkHeaders.NONE;
        service.routing.marksMapper = false;
    }

    /** Runs as a check of the tables, which precedes the record of this instance, and finds no problems. */
    List<String> record(Connection transaction) throws SQLException {
        if (isFromFormat8) {
            ServiceOrigin.recordFormat8(transaction, service.name);
        }
        return List.of();
    }

    /** @throws IllegalStateException if the right mapper depends on other programs, and the property is not set */
    void requireChoice() {
        if (advisedValue == null || !(service.codec instanceof JacksonCodec(CheckedCodec checked))) {
            return;
        }
        var routes = service.participant().routes();
        List<String> fields = Stream.concat(service.published.stream(), service.consumed.stream())
                .distinct()
                .flatMap(event -> {
                    boolean isPublished = service.routing.destinations.containsKey(event);
                    return isPublished
                                    || routes.hasSource(
                                            service.definition(event).name())
                            ? checked
                                    .disputedFields(service.genericTypes.getOrDefault(event, event), isPublished)
                                    .stream()
                            : Stream.empty();
                })
                .toList();
        if (!fields.isEmpty()) {
            throw new IllegalStateException(
                    """
                    Serde and Jackson encode %s differently. Set warren.json=default if the other publishers and \
                    consumers of these existing queues and exchanges use Jackson, or warren.json=application-for-existing \
                    if they use Serde. If this application has run before, it has used %s""".formatted(String.join(", ", fields), isFromFormat8 ? "Jackson" : "Serde"));
        }
    }
}
