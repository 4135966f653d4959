package dev.warren.internal.runtime;

import dev.warren.internal.consume.Deliveries;
import dev.warren.internal.consume.Route;
import dev.warren.internal.health.Declared;
import dev.warren.internal.health.Declared.Kind;
import dev.warren.internal.recovery.RecoveryContext;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Routes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Lists what an instance consumes. */
record OwnDeclarations(Participant service) {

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
}
