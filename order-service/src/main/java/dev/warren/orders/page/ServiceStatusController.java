package dev.warren.orders.page;

import dev.warren.Warren;
import dev.warren.edge.beans.ServiceHost;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Roles;
import dev.warren.messaging.UnavailableException;
import dev.warren.messaging.registry.Instance;
import dev.warren.orders.support.Diagnosis;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Status;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.Hidden;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the services that are paused, those that have vanished without deregistering, and their backlogs. */
@Hidden
@Controller("/page/api")
@Secured(Roles.OPERATOR)
@ExecuteOn(TaskExecutors.BLOCKING)
class ServiceStatusController {

    private static final Logger log = LoggerFactory.getLogger(ServiceStatusController.class);

    private final Warren warren;
    private final ServiceHost host;
    private final Diagnosis diagnosis;
    private final KnownServices known;

    ServiceStatusController(Warren warren, ServiceHost host, Diagnosis diagnosis, KnownServices known) {
        this.warren = warren;
        this.host = host;
        this.diagnosis = diagnosis;
        this.known = known;
    }

    @Get("/paused")
    @Secured({Roles.SUPPORT, Roles.OPERATOR})
    Set<String> paused() {
        return diagnosis.pausedServices();
    }

    /** @param queue null if the service registered no consumed events */
    @Introspected
    record Missing(String name, Instant lastSeen, @Nullable String queue) {

        static Missing of(Instance last) {
            return new Missing(last.service(), last.lastSeen(), queueOf(last));
        }
    }

    static @Nullable String queueOf(Instance instance) {
        return instance.profile().consumes().isEmpty() ? null : instance.service() + ".events";
    }

    @Get("/missing")
    List<Missing> missing() {
        return warren.registry().missing().stream().map(Missing::of).toList();
    }

    /** @param messages null if the broker does not report them; newer brokers do so only to the queue's own users */
    @Introspected
    record Backlog(@Nullable Long messages) {}

    @Get("/missing/{name}/backlog")
    Backlog backlog(String name) {
        return backlogOf(find(name));
    }

    @Get("/added/{name}/backlog")
    Backlog backlogOfAdded(String name) {
        return backlogOf(known.all().stream()
                .filter(it -> it.service().equals(name))
                .findFirst()
                .orElseThrow(() -> ProblemException.notFound("service", name)));
    }

    private Backlog backlogOf(Instance instance) {
        String queue = queueOf(instance);
        try {
            return new Backlog(queue == null ? null : host.queueLength(queue));
        } catch (IOException e) {
            log.debug("The broker did not report the length of queue {}", queue, e);
            return new Backlog(null);
        }
    }

    /** Publishes the deregistration that the service omitted, so that every instance forgets it. */
    @Delete("/missing/{name}")
    @Status(HttpStatus.NO_CONTENT)
    void dismiss(String name) {
        if (!warren.registry().dismiss(find(name)).join()) {
            throw new UnavailableException(
                    "the dismissal could not be published to the broker", Duration.ofSeconds(1), null);
        }
    }

    private Instance find(String name) {
        return warren.registry().missing().stream()
                .filter(it -> it.service().equals(name))
                .findFirst()
                .orElseThrow(() -> ProblemException.notFound("missing service", name));
    }
}
