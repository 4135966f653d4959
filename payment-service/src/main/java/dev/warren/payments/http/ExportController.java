package dev.warren.payments.http;

import dev.warren.edge.paging.Days;
import dev.warren.edge.security.Roles;
import dev.warren.payments.export.SalesExport;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Produces;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Exports a period for bookkeeping. It has no {@code ExecuteOn}, with which Micronaut would read many pages ahead. */
@Controller("/payments/export")
@Secured({Roles.OPERATOR, Roles.READER})
class ExportController {

    private final SalesExport export;

    ExportController(SalesExport export) {
        this.export = export;
    }

    /**
     * Exports the sales, refunds and chargebacks of a period as CSV, with one line for each tax rate. The file is
     * streamed. If the export fails after it has begun, the connection is closed before the response is complete.
     *
     * @param from the first day
     * @param to the last day
     * @param zone the time zone of the days and of the file's times, such as {@code Europe/Berlin}; UTC if omitted
     */
    @Get
    // Many clients ask for JSON by default. Their request would otherwise go to the payment with the id "export".
    @Produces({MediaType.TEXT_CSV, MediaType.APPLICATION_JSON, MediaType.APPLICATION_JSON_PROBLEM})
    @ApiResponse(
            responseCode = "200",
            description = "The file, which begins with a header line.",
            content = @Content(mediaType = MediaType.TEXT_CSV, schema = @Schema(type = "string")))
    Mono<HttpResponse<Flux<byte[]>>> exportPayments(
            @QueryValue @Schema(format = "date") String from,
            @QueryValue @Schema(format = "date") String to,
            @Nullable @QueryValue String zone) {
        ZoneId timeZone = Days.zone(zone);
        return export.of(Days.between(from, to, timeZone), timeZone)
                .map(file -> HttpResponse.ok(file)
                        .contentType(MediaType.TEXT_CSV + "; charset=utf-8")
                        .header(HttpHeaders.CACHE_CONTROL, "no-store")
                        .header(
                                HttpHeaders.CONTENT_DISPOSITION,
                                "attachment; filename=\"sales-%s-to-%s.csv\"".formatted(from, to)));
    }
}
