package dev.warren.events;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The payment method of an order.
 *
 * @param token the payment provider's token for the payment method, in lowercase
 * @param exactToken the token in its original case, or null if it has no uppercase letters
 * @param returnUrl the page to which the customer returns after authenticating, or null for the shop's default
 * @since 0.1.0
 */
public record PaymentMethod(
        Kind kind,
        String token,
        @Nullable String exactToken,
        @Nullable String returnUrl) {

    /** The kind of payment method that a token represents. */
    public enum Kind {
        CARD,
        /** A value that a later release has added. It is read, and never published. */
        UNRECOGNIZED
    }

    public PaymentMethod {
        Checks.present("kind", kind);
        Checks.paymentMethod("token", token);
        Checks.exactToken(exactToken, token);
        Checks.returnUrl(returnUrl);
    }

    public PaymentMethod(Kind kind, String token, @Nullable String exactToken) {
        this(kind, token, exactToken, null);
    }

    public PaymentMethod(Kind kind, String token) {
        this(kind, token, null);
    }

    /** Creates a card payment method from a token that may contain uppercase letters. */
    public static PaymentMethod spelled(String token) {
        String lower = token.toLowerCase(Locale.ROOT);
        return new PaymentMethod(Kind.CARD, lower, lower.equals(token) ? null : token);
    }

    /** Returns the same method with this return URL. */
    public PaymentMethod returningTo(@Nullable String url) {
        return new PaymentMethod(kind, token, exactToken, url);
    }

    /** Returns the token in its original case, as the payment provider expects it. */
    public String spelling() {
        return exactToken == null ? token : exactToken;
    }

    /** Creates a card payment method from a lowercase token. */
    public static PaymentMethod card(String token) {
        return new PaymentMethod(Kind.CARD, token);
    }
}
