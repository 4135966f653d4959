package dev.warren.messaging.runtime;

import dev.warren.messaging.Participant;
import dev.warren.messaging.Routes;
import dev.warren.messaging.consume.Deliveries;
import dev.warren.messaging.consume.Route;
import dev.warren.messaging.instances.Declared;
import dev.warren.messaging.instances.Declared.Kind;
import dev.warren.messaging.instances.InstanceDeclarations;
import dev.warren.messaging.instances.Peers;
import dev.warren.messaging.recovery.RecoveryContext;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists what an instance consumes, and warns of the differences to other instances that Warren cannot bridge. */
final class OwnDeclarations implements InstanceDeclarations.Observer {

    private static final Logger log = LoggerFactory.getLogger(InstanceDeclarations.class);

    private final Participant service;
    private final Set<String> aliasedTypes = ConcurrentHashMap.newKeySet();
    private final Set<Declared> reported = ConcurrentHashMap.newKeySet();

    OwnDeclarations(Participant service) {
        this.service = service;
    }

    List<Declared> list(Deliveries deliveries, RecoveryContext recovery) {
        var all = new ArrayList<Declared>();
        var aliases = recovery.contract().aliases();
        for (String type : service.consumes()) {
            for (Route route : deliveries.routes(type)) {
                String name = Objects.requireNonNullElse(route.recipient().name(), "");
                all.add(new Declared(Kind.HANDLER, name, type, route.queue()));
                if (service.catchesUp()) {
                    all.add(new Declared(Kind.CATCH_UP, name, type, route.queue()));
                }
                service.routes().sources().stream()
                        .filter(it -> it.type().equals(type) && feeds(it, route))
                        .forEach(it -> all.add(new Declared(Kind.SOURCE, name, type, it.queue())));
            }
            if (recovery.unjournalled().contains(type)
                    || service.routes().hasSource(type)
                    || aliases.containsValue(type)) {
                all.add(new Declared(Kind.UNJOURNALLED, type));
            }
        }
        recovery.subscribers()
                .forEach(it -> all.add(new Declared(Kind.SUBSCRIBER, it.handler(), it.type(), it.queue())));
        aliases.forEach((alias, type) -> {
            if (service.consumes().contains(type)) {
                all.add(new Declared(Kind.ALIAS, alias));
                aliasedTypes.add(type);
            }
        });
        recovery.contract().privacy().erasedBy().ifPresent(it -> all.add(new Declared(Kind.ERASURE, "")));
        return all;
    }

    private boolean feeds(Routes.Source source, Route route) {
        var reserved = service.routes().reserved().get(source.queue());
        return reserved == null
                ? !service.routes().isReturnQueue(route.queue())
                : reserved.returnQueue().equals(route.queue());
    }

    private boolean getsCopies(Declared handler, Peers peers) {
        return !handler.hasReservedQueues(service)
                && (aliasedTypes.contains(handler.type())
                        || service.routes().queues().stream()
                                .anyMatch(it -> peers.isRunning(
                                        new Declared(Kind.SOURCE, handler.name(), handler.type(), it))));
    }

    @Override
    public void observe(Connection transaction, Peers peers) {
        peers.lacking(Kind.SOURCE)
                .filter(peers::isRunning)
                .filter(it -> !service.routes().queues().contains(it.queue()))
                .forEach(other -> service.routes().sources().stream()
                        .filter(it -> it.type().equals(other.type())
                                && !(it.id() instanceof Routes.Id.None)
                                && !service.routes().reserved().containsKey(it.queue()))
                        .findFirst()
                        .filter(it -> reported.add(other))
                        .ifPresent(it -> log.warn(
                                "This instance consumes {} from queue {}, and another one from {}. They share the inbox, so only one"
                                        + " handles a message that reaches both queues. If each needs it, name the queue in the handler's"
                                        + " queues instead of consumes",
                                it.type(),
                                it.queue(),
                                other.queue())));
        peers.otherHandlers(Kind.HANDLER)
                .filter(it -> !it.name().isEmpty() && peers.isRunning(it))
                .filter(it -> getsCopies(it, peers) && reported.add(it))
                .forEach(it -> log.warn(
                        "Handler {} of another instance gets the plain messages of {} that this instance receives only while"
                                + " it runs. Unless a release adds or removes it, give it its own queue",
                        it.name(),
                        it.type()));
        peers.otherHandlers(Kind.HANDLER)
                .filter(it -> it.name().isEmpty()
                        && peers.isRunning(it)
                        && service.consumes().contains(it.type())
                        && reported.add(it))
                .forEach(it -> log.warn(
                        "Another instance has an unnamed handler for {}. Once it stops, this instance's named handlers"
                                + " replace it, and it misses events. Unless a release intends that, give it a name",
                        it.type()));
    }
}
