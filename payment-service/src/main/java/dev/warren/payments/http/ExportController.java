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
     * Exports the sales, refunds and chargebacks of a period as CSV, with one line for each tax rate. The file has
     * every movement that was stored before the request. From an hour after the period's end, it never changes, except
     * for what a restore has lost. It is streamed. If the export fails after it has begun, the connection is closed
     * before the response is complete.
     *
     * <p>The columns are {@code type}, {@code time}, {@code order_id}, {@code reference}, {@code country},
     * {@code payment_id}, {@code provider_reference}, {@code status}, {@code currency}, {@code tax_rate}, {@code net},
     * {@code tax} and {@code gross}. {@code provider_reference} is the provider's id of the payment, refund or dispute.
     * An order that a restore has lost has no reference, country or tax, and a lost payment has no {@code payment_id}.
     * Payments of Stripe's other mode are left out.
     *
     * <p>Sales come first, then refunds and repayments, then chargebacks, and then reversals, each oldest first. A line
     * has the time at which the shop learned of the movement, and the status that it had then. A {@code sale} is
     * {@code CAPTURED}, even if its order was cancelled. A {@code refund} is {@code PENDING} or {@code SUCCEEDED}, and
     * is not listed again when it succeeds. A {@code repayment} is {@code REPAID}, and a {@code chargeback} is
     * {@code LOST}. A {@code reversal} undoes the line with the same {@code provider_reference}. It is {@code FAILED}
     * or {@code CANCELLED} for a refund. It is {@code REVERSED} for a chargeback, and for the lines of a lost order
     * whose payment a repeated checkout has adopted.
     *
     * <p>A movement that a restore has lost returns with Stripe's time, if Stripe still has its event, which it keeps
     * for 30 days. Refunds without a date are left out, and times are approximate for payments and chargebacks from
     * before the shop recorded such times. Near midnight, the provider can show another day.
     *
     * <p>The response is 503 with {@code Retry-After} while the instance runs four other exports, while the ledger is
     * still being filled for the period after an upgrade or a restore, or while new entries wait for order-service.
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
