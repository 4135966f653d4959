package dev.warren.edge.beans;

import dev.warren.WarrenBuilder;
import dev.warren.events.Catalogue;
import dev.warren.events.EventType;
import dev.warren.events.RequestType;
import dev.warren.events.ShopEvents;
import dev.warren.events.UserEvent.UserErased;
import dev.warren.internal.runtime.DeclaredEvents;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.internal.support.Participant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * What a service of the shop publishes and consumes. Its main class has one in a static field, from which
 * {@code ./warren} generates its queues and permissions without starting it. Thread-safe.
 *
 * <p>A class stands for all versions of its event in the {@link Catalogue}, and a sealed type for all its events. The
 * service's event prefix is that of the events that it publishes, or else its name without {@code -service}. It must
 * answer the catalogue's requests that have this prefix.
 *
 * <p>Declare all events here, because the start refuses events, handlers and recurring events that are added later.
 * Call {@code erasesSubjectOn(UserErased.class, UserRegistered.class, UserUpdated.class)} only if the service handles
 * personal data. The list names the catalogue's personal events, which also apply without it. The service is a decider
 * with its own table, and needs the bean {@code Saga} that {@link ServiceHost#configure} leads to. A decider that
 * publishes must keep the last sequence number in its state. {@code UserService} is a complete example.
 *
 * <p>To add a module {@code points-service} to the repository:
 *
 * <ol>
 *   <li>Copy the POM of user-service, and change {@code artifactId}, {@code name} and {@code mainClass}. List the
 *       module after the other services in the root POM's profile {@code shop}, and as a dependency of
 *       {@code tools/admin}.
 *   <li>Create the package {@code dev.warren.points}. {@code ArchitectureTest} expects its last part to be the name of
 *       the database, which is the event prefix with a final {@code s}.
 *   <li>Write the main class, the decider, its {@code States} and a Flyway migration in {@code db/migration}.
 *   <li>Set {@code micronaut.application.name} and the next free {@code micronaut.server.port} in
 *       {@code application.yml}.
 *   <li>Run {@code ./warren documents}, which copies the entries of order-service in the deployment files. Add the
 *       service's public paths to {@code deploy/production/Caddyfile} yourself.
 * </ol>
 *
 * <p>Such a service can also stay outside the repository, for {@code ./warren up --with}. Its POM must name the main
 * class, and {@code mvn package} must have produced an executable jar in {@code target}, with its dependencies in
 * {@code target/lib}. Of several jars, the one that is named after the folder runs. The service always gets a database,
 * and must serve {@code GET /services}. A {@code service.yml} can add {@code publishes} and {@code build}. If that file
 * has {@code run}, this description is ignored.
 */
public final class ServiceDescription {

    private final Supplier<WarrenBuilder> builder;
    private final Participant participant;
    private final ShopContract contract;

    /**
     * @param builder returns a new builder with the service's name and events
     * @throws IllegalArgumentException if a class is not an event of the shop, or the events do not fit one service
     */
    public ServiceDescription(Supplier<WarrenBuilder> builder) {
        this.builder = builder;
        DeclaredEvents declared = builder.get().unwrap(FrameworkHooks.class).declaredEvents();
        String prefix = prefix(declared);
        var requests = new HashSet<>(declared.requests());
        Catalogue.requests().stream()
                .map(RequestType::name)
                .filter(it -> it.startsWith(prefix + "."))
                .forEach(requests::add);
        boolean catchesUp = declared.catchesUp();
        participant =
                new Participant(declared.service(), prefix, types(declared.consumed()), requests, catchesUp, catchesUp);
        Class<?> erasing = declared.erasing();
        if (erasing != null && !erasing.equals(UserErased.class)) {
            throw new IllegalArgumentException("%s erases on %s, but only UserErased erases personal data in the shop"
                    .formatted(declared.service(), erasing.getSimpleName()));
        }
        requirePersonalEvents(declared);
        contract = erasing == null ? ShopContract.IMPERSONAL : ShopContract.PERSONAL;
    }

    /** The catalogue decides what an erasure deletes, so any other list would be ignored. */
    private static void requirePersonalEvents(DeclaredEvents declared) {
        List<String> personal = Catalogue.types().stream()
                .filter(EventType::personal)
                .map(EventType::name)
                .toList();
        Set<String> listed = types(Set.copyOf(declared.aboutErased()));
        if (!listed.isEmpty() && !listed.equals(Set.copyOf(personal))) {
            throw new IllegalArgumentException(
                    "%s lists %s in erasesSubjectOn(…), but the shop's personal events are %s. List their classes instead"
                            .formatted(declared.service(), listed, personal));
        }
    }

    private static String prefix(DeclaredEvents declared) {
        List<String> prefixes = types(declared.published()).stream()
                .map(it -> it.substring(0, it.indexOf('.')))
                .distinct()
                .toList();
        if (prefixes.size() > 1) {
            throw new IllegalArgumentException("%s must publish events of one prefix, but publishes those of %s"
                    .formatted(declared.service(), prefixes));
        }
        return prefixes.isEmpty() ? declared.service().replaceFirst("-service$", "") : prefixes.getFirst();
    }

    private static Set<String> types(Set<Class<?>> classes) {
        var types = new TreeSet<String>();
        for (Class<?> event : classes) {
            List<String> names = ShopEvents.types().stream()
                    .filter(it -> event.isAssignableFrom(it.eventClass()))
                    .map(EventType::name)
                    .toList();
            if (names.isEmpty()) {
                throw new IllegalArgumentException(
                        "%s is not an event of the shop. Register it in Catalogue".formatted(event.getName()));
            }
            types.addAll(names);
        }
        return types;
    }

    /** Returns the service's names on the broker, for the tools. */
    public Participant participant() {
        return participant;
    }

    ShopContract contract() {
        return contract;
    }

    WarrenBuilder newBuilder() {
        return builder.get();
    }
}
