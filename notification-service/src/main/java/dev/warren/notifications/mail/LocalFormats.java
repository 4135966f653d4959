package dev.warren.notifications.mail;

import static java.util.stream.Collectors.toUnmodifiableMap;

import com.ibm.icu.number.NumberFormatter;
import com.ibm.icu.number.Precision;
import com.ibm.icu.util.Currency;
import com.ibm.icu.util.MeasureUnit;
import dev.warren.events.ExactRate;
import dev.warren.events.OrderId;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * Writes the amounts, rates, dates and countries of an email.
 *
 * @param locale null for the neutral forms {@code EUR 42.50}, {@code 19%} and {@code 2026-03-01}
 */
record LocalFormats(@Nullable Locale locale, ZoneId zone) {

    private static final int UUID_TIME_SHIFT = 16;

    /** Loaded on first use. Customers choose their locale, and the JDK caches data for every one that it is given. */
    private static final class Known {
        static final Map<String, Locale> LOCALES = Stream.of(Locale.getAvailableLocales())
                .filter(it -> !it.equals(Locale.ROOT))
                .collect(toUnmodifiableMap(Locale::toLanguageTag, it -> it, (one, other) -> one));

        private Known() {}
    }

    /** Returns the formats of the nearest known locale, or these if there is none. */
    LocalFormats in(@Nullable String tag) {
        return tag == null
                ? this
                : LanguageTags.lookUp(tag, Known.LOCALES)
                        .map(it -> new LocalFormats(it, zone))
                        .orElse(this);
    }

    String amount(Money amount) {
        if (locale == null) {
            return amount.toString();
        }
        // ICU would round some currencies, such as MGA, to fewer decimals than they have.
        return NumberFormatter.withLocale(locale)
                .unit(Currency.getInstance(amount.getCurrencyUnit().getCode()))
                .precision(Precision.fixedFraction(amount.getScale()))
                .format(amount.getAmount())
                .toString();
    }

    String rate(ExactRate rate) {
        BigDecimal percent = rate.normalized().value().movePointRight(2);
        if (locale == null) {
            return percent.toPlainString() + "%";
        }
        return NumberFormatter.withLocale(locale)
                .unit(MeasureUnit.PERCENT)
                .precision(Precision.unlimited())
                .format(percent)
                .toString();
    }

    /** Returns the day on which the order was placed. Its ID is a UUIDv7, which begins with that time. */
    String date(OrderId order) {
        var placedAt = Instant.ofEpochMilli(order.value().getMostSignificantBits() >>> UUID_TIME_SHIFT);
        var format = locale == null
                ? DateTimeFormatter.ISO_LOCAL_DATE
                : DateTimeFormatter.ofLocalizedDate(FormatStyle.LONG).withLocale(locale);
        return format.format(LocalDate.ofInstant(placedAt, zone));
    }

    String country(String code) {
        return Locale.of("", code).getDisplayCountry(Objects.requireNonNullElse(locale, Locale.ENGLISH));
    }
}
