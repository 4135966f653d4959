package dev.warren.events;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** The rules that records share; each one is also said, in the same terms, by the JSON Schemas. */
final class Checks {

    /** Something besides separators, no control characters, and nothing that UTF-8 cannot carry (lone surrogates). */
    private static final Pattern TEXT = Pattern.compile("[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*");

    /** Plausible, and safe inside a mail header: no separators, no quoting, no lists. */
    private static final Pattern EMAIL = Pattern.compile(
            "[^\\p{Cc}\\p{Cs}\\p{Z}@<>,;:\"()\\[\\]\\\\]+@[^\\p{Cc}\\p{Cs}\\p{Z}@<>,;:\"()\\[\\]\\\\]+");

    private static final Pattern PAYMENT_METHOD = Pattern.compile("[a-z0-9_]{1,64}");

    /** Not the list: countries come and go, rules of a version do not. */
    private static final Pattern COUNTRY = Pattern.compile("[A-Z]{2}");

    private static final Pattern SHA_256 = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern URL = Pattern.compile("[!-~]{1,2000}");

    private static final Pattern IDENTIFIER = Pattern.compile(ApprovalEvent.NAME);

    private static final Pattern REFERENCE = Pattern.compile(ApprovalEvent.REFERENCE);

    private static final Pattern LOCALE = Pattern.compile(OrderEvent.LOCALE);

    private static final Pattern TOKEN = Pattern.compile("\\w{1,64}");

    private static final int SHOWN_CHARACTERS = 80;

    private Checks() {}

    static <T> T present(String field, @Nullable T value) {
        if (value == null) {
            throw new InvalidFieldException(field, "must be present but was missing or null");
        }
        return value;
    }

    static void between(String field, int value, int min, int max) {
        if (value < min || value > max) {
            throw new InvalidFieldException(field, "must be between %s and %s but was %s".formatted(min, max, value));
        }
    }

    static void atLeast(String field, int value, int min) {
        if (value < min) {
            throw new InvalidFieldException(field, "must be at least %s but was %s".formatted(min, value));
        }
    }

    static void quantity(int value) {
        between("quantity", value, 1, 10_000);
    }

    static void line(String field, int number) {
        between(field, number, 1, OrderLines.MOST_LINES);
    }

    /** Returns an immutable copy. */
    static <T> List<T> list(String field, @Nullable List<T> values, int min, int max) {
        List<T> list = present(field, values);
        if (list.size() < min || list.size() > max) {
            throw new InvalidFieldException(
                    field, "must be between %s and %s but were %s".formatted(min, max, list.size()));
        }
        for (int i = 0; i < list.size(); i++) {
            present(field + "[" + i + "]", list.get(i));
        }
        return List.copyOf(list);
    }

    static void distinct(String field, List<?> values) {
        var seen = new HashSet<Object>();
        for (Object value : values) {
            if (!seen.add(value)) {
                throw new InvalidFieldException(field, "must not contain " + value + " twice");
            }
        }
    }

    static void text(String field, String value, int max) {
        present(field, value);
        if (!isText(value, max)) {
            throw new InvalidFieldException(field, textRule(max) + " but was " + shown(value));
        }
    }

    static void optionalText(String field, @Nullable String value, int max) {
        if (value != null) {
            text(field, value, max);
        }
    }

    /** As {@link #text}, but the value is personal data and never shown. */
    static void name(String field, String value) {
        present(field, value);
        if (!isText(value, 200)) {
            throw new InvalidFieldException(field, textRule(200));
        }
    }

    /** The value is personal data and never shown. */
    static void email(String field, String value) {
        present(field, value);
        if (characters(value) > 254 || !EMAIL.matcher(value).matches()) {
            throw new InvalidFieldException(
                    field, "must be a single email address such as ada@example.org, with at most 254 characters");
        }
    }

    static void paymentMethod(String field, String value) {
        present(field, value);
        if (!PAYMENT_METHOD.matcher(value).matches()) {
            throw new InvalidFieldException(
                    field, "must be 1 to 64 characters from a-z, 0-9 and _ but was " + shown(value));
        }
    }

    static void exactToken(@Nullable String exact, String token) {
        if (exact != null && !(exact.matches("\\w+") && exact.equalsIgnoreCase(token))) {
            throw new InvalidFieldException(
                    "exactToken", "must equal %s, ignoring case, but was %s".formatted(token, shown(exact)));
        }
    }

    /** The value is not shown, because its query may contain a session token. */
    static void returnUrl(@Nullable String url) {
        if (url != null && !URL.matcher(url).matches()) {
            throw new InvalidFieldException("returnUrl", "must be 1 to 2000 ASCII characters without spaces");
        }
    }

    /** The value is not shown, because it may contain a password or a postal code. */
    static void webUrl(String field, @Nullable String url) {
        String fault = url == null ? null : faultOfWebUrl(url);
        if (fault != null) {
            throw new InvalidFieldException(
                    field, "must be an http or https URL such as https://example.org/track/1, but " + fault);
        }
    }

    /** Names the fault without the URL, which may hold a password. */
    private static @Nullable String faultOfWebUrl(String text) {
        URI url;
        try {
            url = new URI(text);
        } catch (URISyntaxException malformed) {
            int at = malformed.getIndex();
            return at >= 0 && at < text.length()
                    ? "cannot have %s at position %s. Percent-encode it"
                            .formatted(shown(Character.toString(text.codePointAt(at))), at + 1)
                    : "is incomplete";
        }
        if (!"http".equalsIgnoreCase(url.getScheme()) && !"https".equalsIgnoreCase(url.getScheme())) {
            return "does not begin with http:// or https://";
        }
        if (url.getHost() == null) {
            return "has no valid host name. A host name has only ASCII letters, digits, hyphens and dots";
        }
        if (url.getRawUserInfo() != null) {
            return "has a user name or password";
        }
        return URL.matcher(text).matches() ? null : "is not at most 2000 ASCII characters. Percent-encode the others";
    }

    static void token(String field, @Nullable String value) {
        if (value != null && !TOKEN.matcher(value).matches()) {
            throw new InvalidFieldException(
                    field, "must be 1 to 64 characters from A-Z, a-z, 0-9 and _ but was " + shown(value));
        }
    }

    static void locale(@Nullable String value) {
        if (value != null && !LOCALE.matcher(value).matches()) {
            throw new InvalidFieldException(
                    "locale", "must be a language tag such as \"de\" or \"de-DE\" but was " + shown(value));
        }
    }

    static void checkoutHash(@Nullable String hash) {
        if (hash != null && !SHA_256.matcher(hash).matches()) {
            throw new InvalidFieldException(
                    "checkoutHash", "must be 64 lowercase hexadecimal digits but was " + shown(hash));
        }
    }

    static void identifier(String field, String value) {
        present(field, value);
        if (!IDENTIFIER.matcher(value).matches()) {
            throw new InvalidFieldException(
                    field,
                    "must be 1 to 40 characters from a-z, 0-9 and -, starting with a letter, but was " + shown(value));
        }
    }

    static void reference(@Nullable String value) {
        if (value != null && !REFERENCE.matcher(value).matches()) {
            throw new InvalidFieldException(
                    "reference", "must be 1 to 64 printable ASCII characters but was " + shown(value));
        }
    }

    static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeException e) {
            throw new InvalidFieldException(
                    "time", "must be a timestamp such as 2026-02-14T12:15:00Z but was " + shown(text));
        }
    }

    static void country(String field, String value) {
        present(field, value);
        if (!COUNTRY.matcher(value).matches()) {
            throw new InvalidFieldException(
                    field, "must be an ISO 3166-1 alpha-2 code such as \"DE\" but was " + shown(value));
        }
    }

    static void notNegative(String field, Money value) {
        present(field, value);
        MoneyRules.check(field, value);
        if (value.isNegative()) {
            throw new InvalidFieldException(field, "must not be negative but was " + value);
        }
    }

    static void sameCurrency(String field, Money value, Money other) {
        if (!value.isSameCurrency(other)) {
            throw new InvalidFieldException(
                    field,
                    "must be in the order's currency, %s, but was %s"
                            .formatted(other.getCurrencyUnit(), value.getCurrencyUnit()));
        }
    }

    static void zero(String field, Money value) {
        notNegative(field, value);
        if (!value.isZero()) {
            throw new InvalidFieldException(field, "must be zero but was " + value);
        }
    }

    static void sumOfItems(Money total, Money sum) {
        if (!total.equals(sum)) {
            throw new InvalidFieldException(
                    "total", "must be the sum of its items, %s, but was %s".formatted(sum, total));
        }
    }

    static void positive(String field, Money value) {
        notNegative(field, value);
        if (value.isZero()) {
            throw new InvalidFieldException(field, "must be more than zero but was " + value);
        }
    }

    /** The value as an error shows it: quoted, and cut when somebody sent a novel. */
    static String shown(@Nullable String value) {
        if (value == null) {
            return "null";
        }
        return value.length() <= SHOWN_CHARACTERS
                ? '"' + value + '"'
                : '"' + value.substring(0, SHOWN_CHARACTERS) + "…\" (" + value.length() + " characters)";
    }

    private static boolean isText(String value, int max) {
        return characters(value) <= max && TEXT.matcher(value).matches();
    }

    private static String textRule(int max) {
        return "must be 1 to %s characters, not blank, without control characters".formatted(max);
    }

    /** Code points, as JSON Schema counts. */
    private static int characters(String value) {
        return value.codePointCount(0, value.length());
    }
}
