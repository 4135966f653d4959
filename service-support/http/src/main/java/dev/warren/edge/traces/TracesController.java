package dev.warren.edge.traces;

import dev.warren.Warren;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Roles;
import dev.warren.messaging.registry.Registry;
import io.micronaut.context.BeanProvider;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Header;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.security.annotation.Secured;
import io.opentelemetry.api.trace.TraceId;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Answers where the time of a trace went, from the spans that the instances have in memory. Never blocks. */
@Controller("/traces")
@Secured(Roles.OPERATOR)
final class TracesController {

    private final SpanStore kept;
    private final TraceCollector neighbours;
    private final BeanProvider<Warren> warren;

    TracesController(SpanStore kept, TraceCollector neighbours, BeanProvider<Warren> warren) {
        this.kept = kept;
        this.neighbours = neighbours;
        this.warren = warren;
    }

    /**
     * Returns the spans of one trace that the live instances still hold in memory. With {@code local=true}, only this
     * instance's spans are returned. An unknown trace has no spans. Instances that were registered over HTTP or
     * discovered in Kubernetes are not asked. One that fails, is too slow or sends more than 10 MB is listed as
     * missing.
     */
    @Get("/{traceId}")
    @ApiResponse(responseCode = "200", description = "The spans that were found.", useReturnTypeSchema = true)
    CompletionStage<Trace> trace(
            String traceId,
            @QueryValue(defaultValue = "false") boolean local,
            @Parameter(hidden = true) @Nullable @Header(HttpHeaders.AUTHORIZATION) String authorization) {
        if (!TraceId.isValid(traceId)) {
            throw ProblemException.invalid(
                    "traceId", traceId, "must be 32 lower-case hexadecimal digits, not all zero");
        }
        UUID self = warren.find(null).map(Warren::registry).map(Registry::id).orElse(null);
        var own = new Trace(traceId, kept.find(traceId, self), List.of());
        return local ? CompletableFuture.completedFuture(own.inOrder()) : neighbours.complete(own, self, authorization);
    }
}
