package dev.warren.orders.placing;

import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.support.Ranges;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.core.bind.annotation.Bindable;
import io.micronaut.http.HttpStatus;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What customers may do with their orders, under {@code orders}.
 *
 * @param cancellationWindow how long after its confirmation a customer may cancel an order, 0 s to 3650 d. With 0 s,
 *     only staff can cancel a confirmed order. A change also applies to existing orders
 * @param returnUrls the URLs that an order may name as its {@code returnUrl}, separated by commas. Each also allows the
 *     paths below it, and any query
 * @param backendOnly whether only an operator's token may place orders. With false, a customer's token can order
 *     too, at the listed prices and without the shipping or tax that your backend adds. A secured shop with orders from
 *     format 16 or earlier has no default, and must set it
 */
@Context
@ConfigurationProperties("orders")
public record CheckoutRules(
        @Bindable(defaultValue = "0s") Duration cancellationWindow,
        @Nullable List<String> returnUrls,
        @Bindable(defaultValue = "true") boolean backendOnly) {

    /** Browsers resolve these segments, also if they are encoded, and so would leave the allowed path. */
    private static final Pattern DOT_SEGMENT = Pattern.compile("(^|[/\\\\])\\.\\.?([/\\\\;]|$)");

    public CheckoutRules {
        Ranges.require("orders.cancellation-window", cancellationWindow, Duration.ZERO, Duration.ofDays(3650));
        for (String url : Objects.requireNonNullElse(returnUrls, List.<String>of())) {
            if (parse(url)
                    .filter(it -> it.getQuery() == null && it.getFragment() == null)
                    .isEmpty()) {
                throw new ConfigurationException(
                        "orders.return-urls must contain absolute URLs without a query, such as"
                                + " https://shop.example/checkout, but contained " + url);
            }
        }
    }

    /** @throws ProblemException 403 if customers may not order, or the request has a field that is the backend's */
    void requireAllowedForCustomer(OrderRequest request) {
        if (backendOnly) {
            throw new ProblemException(
                    HttpStatus.FORBIDDEN,
                    "FORBIDDEN",
                    "A customer's token cannot place an order, because orders.backend-only is true. Order through"
                            + " the shop's backend. A shop that adds no shipping or tax there can set"
                            + " ORDERS_BACKEND_ONLY=false");
        }
        for (int i = 0; i < request.items().size(); i++) {
            OrderRequest.Item item = request.items().get(i);
            if (item.taxRate() != null) {
                throw forbidden("items[%s].taxRate".formatted(i), item.taxRate());
            }
            if (item.name() != null) {
                throw forbidden("items[%s].name".formatted(i), null);
            }
        }
        if (!request.allCharges().isEmpty()) {
            throw forbidden("charges", null);
        }
        if (!request.allDiscounts().isEmpty()) {
            throw forbidden("discounts", null);
        }
    }

    private static ProblemException forbidden(String field, @Nullable Object value) {
        return new ProblemException(
                        HttpStatus.FORBIDDEN, "FORBIDDEN", field + " cannot be set with a customer's token. Omit it")
                .at(field, value);
    }

    /** @throws ProblemException 400 if the URL is present and not allowed */
    void requireAllowed(@Nullable String returnUrl) {
        if (returnUrl != null && parse(returnUrl).filter(this::allows).isEmpty()) {
            throw ProblemException.invalid(
                    "returnUrl",
                    null,
                    "must be a URL of at most 2000 ASCII characters at or below one in the setting orders.return-urls;"
                            + " omit it to use the shop's default");
        }
    }

    private boolean allows(URI url) {
        return returnUrls != null && returnUrls.stream().map(URI::create).anyMatch(allowed -> covers(allowed, url));
    }

    private static boolean covers(URI allowed, URI url) {
        String folder = allowed.getRawPath().replaceFirst("/$", "") + "/";
        return allowed.getScheme().equalsIgnoreCase(url.getScheme())
                && allowed.getHost().equalsIgnoreCase(url.getHost())
                && allowed.getPort() == url.getPort()
                && (url.getRawPath() + "/").startsWith(folder);
    }

    private static Optional<URI> parse(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(it -> text.matches("[!-~]{1,2000}")
                            && it.getScheme() != null
                            && it.getHost() != null
                            && it.getUserInfo() == null
                            && !DOT_SEGMENT.matcher(it.getPath()).find());
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }
}
