package dev.warren.events;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Locale;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * How the user pays.
 *
 * @param token in the words of the payment provider, in lower case
 * @param exactToken the same with its capitals; null if it has none
 */
@API(status = STABLE)
public record PaymentMethod(
        Kind kind, String token, @Nullable String exactToken) {

    /** What a token stands for. */
    public enum Kind {
        CARD
    }

    public PaymentMethod {
        Checks.present("kind", kind);
        Checks.paymentMethod("token", token);
        Checks.exactToken(exactToken, token);
    }

    public PaymentMethod(Kind kind, String token) {
        this(kind, token, null);
    }

    /** A token as the provider spells it. */
    public static PaymentMethod spelled(String token) {
        String lower = token.toLowerCase(Locale.ROOT);
        return new PaymentMethod(Kind.CARD, lower, lower.equals(token) ? null : token);
    }

    /** The token as the provider spells it. */
    public String spelling() {
        return exactToken == null ? token : exactToken;
    }

    public static PaymentMethod card(String token) {
        return new PaymentMethod(Kind.CARD, token);
    }
}
