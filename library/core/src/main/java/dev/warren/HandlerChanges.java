package dev.warren;

import dev.warren.internal.health.Declared;
import dev.warren.internal.health.Declared.Kind;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Routes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses an instance whose handlers would repeat or miss events, because other instances declare them differently. An
 * instance that only adds or only lacks handlers is never refused, because the instances of a service may differ.
 */
record HandlerChanges(Description service, Participant participant) {

    private static final String STOP_FIRST =
            "stop the other instances first; one that was killed counts as running for 30 seconds";

    HandlerChanges(Description service) {
        this(service, service.participant());
    }

    /** Compares with each running instance separately, so that an instance that has started can also restart. */
    List<String> beforeStart(InstanceDeclarations instances, Connection transaction) throws SQLException {
        var problems = new LinkedHashSet<>(sinceLastRelease(instances, transaction));
        if (problems.isEmpty()) {
            Set<Declared> own = instances.read(transaction).own();
            List<Set<Declared>> running = instances.readRunning(transaction);
            Set<Declared> known = running.isEmpty() ? Set.of() : instances.readKnownHandlers(transaction);
            for (Set<Declared> other : running) {
                for (String type : participant.consumes()) {
                    rename(type, own, other)
                            .or(() -> newName(type, own, other, known))
                            .or(() -> earlierName(type, own, other, running))
                            .or(() -> sharedInbox(type, other))
                            .ifPresent(problems::add);
                }
            }
        }
        return List.copyOf(problems);
    }

    /** Returns the problems that remain if the other instances are stopped first. */
    List<String> sinceLastRelease(InstanceDeclarations instances, Connection transaction) throws SQLException {
        Set<Declared> recorded = instances.readAll(transaction);
        return service.consumed.stream()
                .flatMap(event -> implicitRename(event, recorded).stream())
                .toList();
    }

    /** The handler of a listener without a name depends on its bean, its method and the event's other listeners. */
    private Optional<String> implicitRename(Class<?> event, Set<Declared> recorded) {
        String type = service.definition(event).name();
        var own = service.handlers.stream()
                .filter(it -> it.event().equals(service.upcast(event)))
                .toList();
        var unnamed = own.stream().filter(it -> it.hasImplicitName).toList();
        var known = handlers(recorded, type);
        var earlier = known.stream()
                .filter(it -> it.isEmpty() || it.endsWith(ListenerHandlers.suffix(event)))
                .toList();
        if (own.stream().map(HandlerBuilder::storedName).toList().containsAll(earlier)
                || unnamed.stream().allMatch(it -> known.contains(it.storedName()))) {
            return Optional.empty();
        }
        var names = unnamed.stream()
                .map(it -> Objects.requireNonNull(it.listener).name())
                .toList();
        String remedy = earlier.contains("")
                ? "Leave the listener that ran before as it is, and add @WarrenListener(name = \"…\") to the others"
                : earlier.stream()
                        .map("@WarrenListener(name = \"%s\")"::formatted)
                        .collect(Collectors.joining(
                                " or ", "Add ", " to each listener that ran before, and another name to a new one"));
        return Optional.of(("The listeners %s of %s have no name, and would get other queues and inbox rows than in the"
                        + " last release, so events could be repeated or left behind. %s")
                .formatted(names, type, remedy));
    }

    /** Refuses even a recorded name, if one of the handlers has no name or one listener method has both names. */
    private Optional<String> rename(String type, Set<Declared> own, Set<Declared> other) {
        var added = without(handlers(own, type), handlers(other, type));
        var lacked = without(handlers(other, type), handlers(own, type));
        if (!added.isEmpty() && !lacked.isEmpty() && (added.contains("") || lacked.contains(""))) {
            return Optional.of(("This instance handles %s with %s, and a running one with %s instead. If that is one"
                            + " handler, it would handle each event twice: keep its name, or %s. If the instances"
                            + " differ on purpose, give each handler a name, and set messaging.handlers.worker")
                    .formatted(type, describe(added.getFirst()), describe(lacked.getFirst()), STOP_FIRST));
        }
        return of(other, Kind.LISTENER, type)
                .filter(theirs -> !own.contains(theirs)
                        && of(own, Kind.LISTENER, type)
                                .anyMatch(it -> it.name().equals(theirs.name()) && !other.contains(it)))
                .findFirst()
                .map(it -> ("The listener %s is %s in a running instance. Under another name, it would handle each %s"
                                + " twice. Keep its name, or %s")
                        .formatted(it.name(), describe(it.queue()), type, STOP_FIRST));
    }

    /** A renamed handler looks like that of a new kind of worker, so only the names of the workers distinguish them. */
    private Optional<String> newName(String type, Set<Declared> own, Set<Declared> other, Set<Declared> known) {
        var lacked = without(handlers(other, type), handlers(own, type));
        if (lacked.isEmpty() || !worker(own).equals(worker(other))) {
            return Optional.empty();
        }
        return handlers(own, type).stream()
                .filter(it -> isNew(it, type, other, known))
                .findFirst()
                .map(it -> ("This instance handles %s with %s, which is new, and a running one with %s instead. If that"
                                + " is a rename, each event would be handled twice: keep the name, or %s. If this"
                                + " instance is a separate worker, give it its own name with"
                                + " set(\"messaging.handlers.worker\", \"%s\") on the builder, or with that property"
                                + " in Spring Boot or Micronaut")
                        .formatted(type, describe(it), describe(lacked.getFirst()), STOP_FIRST, it));
    }

    /**
     * Refuses a recorded name only within a named worker, because otherwise the instance may be another kind of worker
     * that was down. A handler that is running already repeats no further events, so its instances can restart.
     */
    private Optional<String> earlierName(
            String type, Set<Declared> own, Set<Declared> other, List<Set<Declared>> running) {
        var lacked = without(handlers(other, type), handlers(own, type));
        if (lacked.isEmpty() || worker(own).isEmpty() || !worker(own).equals(worker(other))) {
            return Optional.empty();
        }
        return handlers(own, type).stream()
                .filter(it ->
                        running.stream().noneMatch(one -> handlers(one, type).contains(it)))
                .findFirst()
                .map(it -> ("This instance handles %s with %s, and a running one of the same worker with %s instead."
                                + " If that undoes a rename, each event would be handled twice: keep the running name,"
                                + " or %s. If this instance is a separate worker, give it another"
                                + " messaging.handlers.worker")
                        .formatted(type, describe(it), describe(lacked.getFirst()), STOP_FIRST));
    }

    /** A handler that the running instance has only for other types is new for this one, as when two are merged. */
    private static boolean isNew(String handler, String type, Set<Declared> other, Set<Declared> known) {
        return ofHandler(known, handler).noneMatch(it -> it.type().equals(type))
                && (ofHandler(known, handler).findAny().isEmpty()
                        || ofHandler(other, handler).findAny().isPresent());
    }

    private static Stream<Declared> ofHandler(Set<Declared> declared, String handler) {
        return declared.stream()
                .filter(it -> it.kind() == Kind.HANDLER && it.name().equals(handler));
    }

    private static Optional<String> worker(Set<Declared> declared) {
        return declared.stream()
                .filter(it -> it.kind() == Kind.WORKER)
                .map(Declared::name)
                .findAny();
    }

    /** A message that reaches both queues may be meant once for the service, or once for each instance. */
    private Optional<String> sharedInbox(String type, Set<Declared> other) {
        Routes routes = participant.routes();
        var here = routes.sources().stream()
                .filter(it -> it.type().equals(type) && it.binding() == null && !(it.id() instanceof Routes.Id.None))
                .map(Routes.Source::queue)
                .filter(it -> !routes.reserved().containsKey(it))
                .toList();
        var there = of(other, Kind.SOURCE, type)
                .filter(it -> handlers(other, type).contains(it.name()))
                .map(Declared::queue)
                .filter(it -> !it.startsWith(service.name + ".source."))
                .toList();
        var added = without(here, there);
        var lacked = without(there, List.copyOf(routes.queues()));
        return added.isEmpty() || lacked.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        ("This instance consumes %1$s from the queue %2$s, and a running one from %3$s. They share"
                                        + " the inbox, so only one would handle a message that reaches both queues. If each needs"
                                        + " it, replace consumes(…) with @WarrenListener(queues = \"%2$s\") or the handler's"
                                        + " queues(\"%2$s\"). To move to another queue, consume both in one release, or %4$s")
                                .formatted(type, added.getFirst(), lacked.getFirst(), STOP_FIRST));
    }

    /** Leaves out the handlers with their own existing queues, which share no messages with others. */
    private List<String> handlers(Set<Declared> declared, String type) {
        return of(declared, Kind.HANDLER, type)
                .filter(it -> !it.hasReservedQueues(participant))
                .map(Declared::name)
                .distinct()
                .sorted()
                .toList();
    }

    private static Stream<Declared> of(Set<Declared> declared, Kind kind, String type) {
        return declared.stream().filter(it -> it.kind() == kind && it.type().equals(type));
    }

    private static List<String> without(List<String> all, List<String> excluded) {
        return all.stream().filter(it -> !excluded.contains(it)).toList();
    }

    private static String describe(String handler) {
        return handler.isEmpty() ? "the unnamed handler" : "the handler \"%s\"".formatted(handler);
    }
}
