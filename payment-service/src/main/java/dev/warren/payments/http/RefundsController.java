package dev.warren.payments.http;

import dev.warren.edge.paging.Days;
import dev.warren.edge.paging.Page;
import dev.warren.edge.paging.PageRequest;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.payments.storage.RefundList;
import dev.warren.payments.storage.RefundSummary;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.media.Schema;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Lists the refunds of all payments. */
@Controller("/payments/refunds")
@Secured({Roles.SUPPORT, Roles.OPERATOR, Roles.READER})
@ExecuteOn(TaskExecutors.BLOCKING)
class RefundsController {

    private final RefundList refunds;

    RefundsController(RefundList refunds) {
        this.refunds = refunds;
    }

    /**
     * Lists refunds, including those of cancellations and those that were made at the provider. Refunds without a date
     * come last, and belong to no range of days.
     *
     * <p>To add up the money that went back through the provider, count {@code PENDING} and {@code SUCCEEDED}.
     * {@code ASKED} is not confirmed by the provider yet, but may exist there. {@code REPAID} was paid outside the
     * provider. {@code FAILED}, {@code REPLACED}, {@code WITHDRAWN} and {@code CANCELLED} moved no money. A status can
     * change after weeks. A lost dispute is not a refund.
     *
     * <p>The provider can show another day for a refund, so match its reports by {@code reference}.
     *
     * @param from only refunds that were created on this day or later
     * @param to only refunds that were created on this day or earlier
     * @param zone the time zone of {@code from} and {@code to}, such as {@code Europe/Berlin}; UTC if omitted
     * @param undated only refunds from before the shop recorded their dates
     */
    @Get
    Page<RefundSummary> refunds(
            @Nullable @QueryValue @Schema(format = "date") String from,
            @Nullable @QueryValue @Schema(format = "date") String to,
            @Nullable @QueryValue String zone,
            @QueryValue(defaultValue = "false") boolean undated,
            PageRequest page,
            Caller caller)
            throws SQLException {
        Days days = Days.between(from, to, Days.zone(zone));
        if (undated && (from != null || to != null)) {
            throw ProblemException.invalid("undated", true, "cannot be combined with from or to. Omit one of them");
        }
        var found = undated ? refunds.undated(page) : refunds.createdOn(days, page);
        return caller.isStaff() ? found : found.map(RefundSummary::withoutAuthor);
    }
}
