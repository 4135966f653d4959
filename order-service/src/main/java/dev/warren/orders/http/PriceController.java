package dev.warren.orders.http;

import dev.warren.edge.paging.Page;
import dev.warren.edge.paging.PageRequest;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.events.ExactRate;
import dev.warren.orders.placing.OrderRequest;
import dev.warren.orders.placing.Pricing;
import dev.warren.orders.prices.Price;
import dev.warren.orders.prices.PriceChanges.Missing;
import dev.warren.orders.prices.Prices;
import dev.warren.orders.prices.PricesRefusedException;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** The price list. A customer's order is always priced from it. */
@Controller("/prices")
@Secured(Roles.OPERATOR)
@ExecuteOn(TaskExecutors.BLOCKING)
class PriceController {
    private final Prices prices;
    private final Pricing pricing;

    PriceController(Prices prices, Pricing pricing) {
        this.prices = prices;
        this.pricing = pricing;
    }

    /**
     * @param from when the price takes effect (inclusive); if omitted, it has no start
     * @param until when the price expires (exclusive); if omitted, it does not expire
     * @param name the name of the article; if omitted, the stored name is kept
     * @param taxRate the rate of the tax that the price includes; if omitted, the stored rate is kept. A price needs a
     *     rate if other prices in its currency have one, and {@code "0"} states an exemption
     */
    @Introspected
    record NewPrice(
            @NotNull(message = OrderRequest.PRESENT)
            @Pattern(regexp = OrderRequest.SKU, message = OrderRequest.SKU_RULE)
            String sku,

            @NotNull(message = OrderRequest.PRESENT) Money price,
            @Nullable @Schema(format = "date-time") String from,
            @Nullable @Schema(format = "date-time") String until,

            @Nullable @Pattern(regexp = OrderRequest.TEXT, message = OrderRequest.TEXT_RULE)
            String name,

            @Nullable ExactRate taxRate) {}

    /**
     * @param missing whether to {@code keep} or {@code remove} the stored prices of these SKUs in the currencies and
     *     periods that the request lacks. It is required if there are such prices
     */
    @Introspected
    record NewPrices(
            @NotNull(message = OrderRequest.PRESENT) @Size(max = 2000)
            List<@NotNull(message = OrderRequest.PRESENT) @Valid NewPrice> prices,

            @Nullable
            @Pattern(regexp = "keep|remove", message = "must be keep or remove")
            @Schema(allowableValues = {"keep", "remove"})
            String missing) {}

    /**
     * Lists prices in the order in which they were set. Customers get the current prices; support and operators also
     * get past and future ones.
     */
    @Get
    @Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR})
    Page<Price> prices(
            @Nullable @QueryValue @Pattern(regexp = OrderRequest.SKU, message = OrderRequest.SKU_RULE) String sku,
            PageRequest page,
            Caller caller)
            throws SQLException {
        return prices.page(sku, caller.only().isPresent(), page);
    }

    /**
     * Sets the prices of the SKUs in the request. Other SKUs and existing orders do not change.
     *
     * <p>A price without a name or a tax rate inherits it from the SKU's stored prices in the same currency, preferring
     * those of the same period. In a new currency, it inherits only the name. To remove a name or a rate, delete the
     * SKU and add it again.
     *
     * <p>Changes apply to new orders at once. Only when the list gets its first price or loses its last can other
     * instances take a second to notice.
     */
    @Post
    @ApiResponse(responseCode = "204", description = "The prices are saved.")
    @ApiResponse(
            responseCode = "409",
            description = "`PRICES_MISSING`: a stored price would be removed, so send `missing`. `TAX_RATE_REQUIRED`: a"
                    + " price has no tax rate, although others in its currency have one. `CONFLICT`: validity periods"
                    + " overlap, one does not end after it starts, or a price has no tax rate and replaces prices with"
                    + " different ones. No price was changed.")
    HttpResponse<?> setPrices(@Body @Valid NewPrices body) throws SQLException {
        var all = body.prices().stream().map(PriceController::price).toList();
        Price.contradiction(all).ifPresent(it -> {
            throw new ProblemException(HttpStatus.CONFLICT, Codes.CONFLICT, it);
        });
        String missing = body.missing();
        try {
            prices.set(all, missing == null ? Missing.REFUSE : Missing.valueOf(missing.toUpperCase(Locale.ROOT)));
        } catch (PricesRefusedException e) {
            throw conflict(e);
        }
        pricing.listChanged();
        return HttpResponse.noContent();
    }

    /** Removes all prices of a SKU from the price list. */
    @Delete
    @ApiResponse(responseCode = "204", description = "The SKU is no longer in the price list.")
    HttpResponse<?> removePrices(
            @QueryValue @Pattern(regexp = OrderRequest.SKU, message = OrderRequest.SKU_RULE) String sku)
            throws SQLException {
        prices.remove(sku);
        pricing.listChanged();
        return HttpResponse.noContent();
    }

    private static Price price(NewPrice it) {
        try {
            return new Price(
                    it.sku(), it.price(), time("from", it.from()), time("until", it.until()), it.name(), it.taxRate());
        } catch (IllegalArgumentException e) {
            throw ProblemException.invalid("prices", it.sku(), "of %s: %s".formatted(it.sku(), e.getMessage()));
        }
    }

    /** Jackson would take a year for seconds. */
    private static @Nullable Instant time(String field, @Nullable String text) {
        try {
            return text == null
                    ? null
                    : Instant.ofEpochMilli(Instant.parse(text).toEpochMilli());
        } catch (DateTimeException | ArithmeticException e) {
            throw ProblemException.invalid(field, text, "must be a time with its zone, such as 2027-01-01T00:00:00Z");
        }
    }

    private static ProblemException conflict(PricesRefusedException refused) {
        String problem = refused.getMessage() + ". ";
        return switch (refused.reason()) {
            case REMOVES_PRICES ->
                new ProblemException(
                        HttpStatus.CONFLICT,
                        "PRICES_MISSING",
                        problem + "Add \"missing\": \"keep\" to keep them, or \"missing\": \"remove\" to remove them");
            case REPLACES_PERIODS ->
                new ProblemException(
                        HttpStatus.CONFLICT,
                        "PRICES_MISSING",
                        problem + "Send a price for each period, or add \"missing\": \"remove\" to replace them all");
            case LACKS_RATE ->
                new ProblemException(
                        HttpStatus.CONFLICT,
                        "TAX_RATE_REQUIRED",
                        problem + "Give each a taxRate, or in an imported file a tax_rate. The rate 0 states an"
                                + " exemption");
            case AMBIGUOUS_RATE ->
                new ProblemException(HttpStatus.CONFLICT, Codes.CONFLICT, problem + "Send its taxRate");
        };
    }
}
