package dev.warren.extras.registry;

import dev.warren.edge.discovery.LiveInstances;
import dev.warren.edge.paging.Page;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.edge.services.ServicesController.LiveInstance;
import dev.warren.messaging.registry.Instance;
import io.micronaut.core.annotation.Nullable;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.http.sse.Event;
import io.micronaut.runtime.graceful.GracefulShutdownCapable;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/** Streams the live instances whenever they change. */
@Controller("/registry")
@Secured(Roles.OPERATOR)
final class WatchController implements GracefulShutdownCapable {

    /** The registry is polled, because no event reports that an instance has expired. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** The list is repeated so often, which keeps proxies from closing the connection. */
    private static final int POLLS_UNTIL_REPEATED = 60;

    private final LiveInstances live;
    private final Clock clock;
    private final Sinks.Empty<Void> stopping = Sinks.empty();

    WatchController(LiveInstances live, Clock clock) {
        this.live = live;
        this.clock = clock;
    }

    /**
     * Streams the list of live instances as server-sent events. Each event contains the whole list, in the format of
     * {@code GET /services}. An event is sent on connection, after each change, and every 15 seconds.
     *
     * @param name Only instances of the service with this name.
     * @param healthy Whether to omit instances that are not ready or are suspect (their heartbeat is overdue).
     */
    @Get(produces = MediaType.TEXT_EVENT_STREAM, headRoute = false)
    @ApiResponse(
            responseCode = "200",
            description = "The event stream. It stays open until either side closes it or the token expires.",
            content = @Content(mediaType = MediaType.TEXT_EVENT_STREAM, schema = @Schema(type = "string")))
    HttpResponse<Flux<Event<Page<LiveInstance>>>> watchRegistry(
            @Nullable @QueryValue String name, @QueryValue(defaultValue = "false") boolean healthy, Caller caller) {
        Predicate<Instance> wanted = it -> (name == null || it.service().equals(name)) && (!healthy || it.isHealthy());
        var lists = Flux.interval(Duration.ZERO, POLL_INTERVAL)
                .onBackpressureLatest()
                .takeWhile(poll -> clock.instant().isBefore(caller.until()))
                .takeUntilOther(stopping.asMono())
                .map(poll -> new Snapshot(
                        poll / POLLS_UNTIL_REPEATED,
                        live.all().stream().filter(wanted).toList()))
                .distinctUntilChanged(Snapshot::key)
                .map(snapshot -> Event.of(Page.all(snapshot.instances()).map(LiveInstance::of)));
        return HttpResponse.ok(lists).header("X-Accel-Buffering", "no");
    }

    private record Snapshot(long round, List<Instance> instances) {

        /** Without what every heartbeat changes. */
        List<?> key() {
            return List.of(
                    round,
                    instances.stream()
                            .map(it -> List.of(it.id(), it.state(), it.version(), it.profile()))
                            .toList());
        }
    }

    @Override
    public CompletionStage<?> shutdownGracefully() {
        return CompletableFuture.completedFuture(stopping.tryEmitEmpty());
    }
}
