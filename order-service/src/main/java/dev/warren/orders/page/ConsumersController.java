package dev.warren.orders.page;

import dev.warren.edge.discovery.LiveInstances;
import dev.warren.edge.security.Roles;
import dev.warren.messaging.registry.Instance;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.Hidden;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Returns the running services that consume each event type. An event in the feed names only its publisher. */
@Hidden
@Controller("/page/api/consumers")
@Secured({Roles.SUPPORT, Roles.OPERATOR})
class ConsumersController {

    private final LiveInstances instances;

    ConsumersController(LiveInstances instances) {
        this.instances = instances;
    }

    @Get
    Map<String, Set<String>> consumers() {
        var byType = new TreeMap<String, Set<String>>();
        for (Instance instance : instances.all()) {
            for (String type : instance.profile().consumes()) {
                byType.computeIfAbsent(type, it -> new TreeSet<>()).add(instance.service());
            }
        }
        return byType;
    }
}
