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
     * <p>The columns are {@code type}, {@code time}, {@code order_id}, {@code reference}, {@code country},
     * {@code payment_id}, {@code provider_reference}, {@code status}, {@code currency}, {@code tax_rate}, {@code net},
     * {@code tax} and {@code gross}. {@code provider_reference} is the provider's id of the payment, refund or dispute.
     * An order that a restore has lost has no reference, country or tax. The export needs order-service.
     *
     * <p>Sales come first, then refunds and repayments, and then chargebacks, each oldest first. A {@code sale} is
     * {@code CAPTURED}, even if its order was cancelled, and has the time at which the shop learned of the payment. A
     * {@code refund} is {@code PENDING} or {@code SUCCEEDED}, and has the time at which the shop requested it or
     * learned of it. A {@code repayment} is {@code REPAID}, and has the time at which the shop first requested the
     * refund, or recorded it. A {@code chargeback} is {@code LOST}, and has the time at which the shop learned that. It
     * leaves the file if the bank reverses its decision.
     *
     * <p>Refunds without a date are left out. Times are approximate for payments that were adopted after a restore, and
     * for payments and chargebacks from before the shop recorded such times. Near midnight, the provider can show
     * another day.
     *
     * <p>A reference that a spreadsheet would turn into a formula, a date or another number gets an apostrophe in
     * front, as does one that begins with an apostrophe. So does a formula after a semicolon or a vertical bar. Amounts
     * have a decimal point, so import the file with English number formats.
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
