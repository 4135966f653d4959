package dev.warren.orders.placing;

import dev.warren.events.OrderEvent;
import io.micronaut.context.annotation.Factory;
import io.micronaut.validation.validator.constraints.ConstraintValidator;
import jakarta.inject.Singleton;
import jakarta.validation.Constraint;
import jakarta.validation.Payload;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The countries that an order can go to. Events take any two letters, as countries come and go and what was said stays; a customer is asked
 * for one that is there.
 */
@Factory
final class Countries {

    /** ISO 3166-1, and {@code XK}, the customary code for Kosovo. */
    static final String REAL_CODES = "AD|AE|AF|AG|AI|AL|AM|AO|AQ|AR|AS|AT|AU|AW|AX|AZ"
            + "|BA|BB|BD|BE|BF|BG|BH|BI|BJ|BL|BM|BN|BO|BQ|BR|BS|BT|BV|BW|BY|BZ"
            + "|CA|CC|CD|CF|CG|CH|CI|CK|CL|CM|CN|CO|CR|CU|CV|CW|CX|CY|CZ|DE|DJ|DK|DM|DO|DZ"
            + "|EC|EE|EG|EH|ER|ES|ET|FI|FJ|FK|FM|FO|FR|GA|GB|GD|GE|GF|GG|GH|GI|GL|GM|GN|GP|GQ|GR|GS|GT|GU|GW|GY"
            + "|HK|HM|HN|HR|HT|HU|ID|IE|IL|IM|IN|IO|IQ|IR|IS|IT|JE|JM|JO|JP|KE|KG|KH|KI|KM|KN|KP|KR|KW|KY|KZ"
            + "|LA|LB|LC|LI|LK|LR|LS|LT|LU|LV|LY|MA|MC|MD|ME|MF|MG|MH|MK|ML|MM|MN|MO|MP|MQ|MR|MS|MT|MU|MV|MW|MX|MY|MZ"
            + "|NA|NC|NE|NF|NG|NI|NL|NO|NP|NR|NU|NZ|OM|PA|PE|PF|PG|PH|PK|PL|PM|PN|PR|PS|PT|PW|PY|QA|RE|RO|RS|RU|RW"
            + "|SA|SB|SC|SD|SE|SG|SH|SI|SJ|SK|SL|SM|SN|SO|SR|SS|ST|SV|SX|SY|SZ"
            + "|TC|TD|TF|TG|TH|TJ|TK|TL|TM|TN|TO|TR|TT|TV|TW|TZ|UA|UG|UM|US|UY|UZ|VA|VC|VE|VG|VI|VN|VU"
            + "|WF|WS|XK|YE|YT|ZA|ZM|ZW";

    /** These, and {@code ZZ} for an unknown country. */
    static final String CODES = REAL_CODES + "|ZZ";

    private static final Set<String> KNOWN = Set.of(CODES.split("\\|"));

    @Singleton
    ConstraintValidator<Country, String> country() {
        return (code, annotation, context) -> {
            boolean allowsUnknown = annotation.booleanValue("allowsUnknown").orElse(true);
            Predicate<String> isAllowed = it -> allowsUnknown || !it.equals(OrderEvent.OrderPlaced.UNKNOWN_COUNTRY);
            if (code == null || (KNOWN.contains(code) && isAllowed.test(code))) {
                return true;
            }
            meant(code)
                    .filter(isAllowed)
                    .ifPresent(
                            right -> context.messageTemplate("must be the ISO 3166-1 alpha-2 code \"" + right + '"'));
            return false;
        };
    }

    /** The country that somebody had in mind who wrote its three letters, its English name, or a code that is used elsewhere. */
    static Optional<String> meant(String text) {
        return Optional.ofNullable(Names.CODES.get(text.strip().toUpperCase(Locale.ROOT)));
    }

    /** Made when somebody first makes a mistake. */
    private static final class Names {

        static final Map<String, String> CODES = codes();

        private static Map<String, String> codes() {
            var codes = new HashMap<String, String>();
            Set<String> withThreeLetters = Locale.getISOCountries(Locale.IsoCountryCode.PART1_ALPHA2);
            for (String code : KNOWN) {
                Locale country = Locale.of("", code);
                codes.put(code, code);
                codes.put(country.getDisplayCountry(Locale.ENGLISH).toUpperCase(Locale.ROOT), code);
                if (withThreeLetters.contains(code)) {
                    codes.put(country.getISO3Country(), code);
                }
            }
            // What the European Union writes, and the United Kingdom of itself.
            codes.put("EL", "GR");
            codes.put("UK", "GB");
            return codes;
        }
    }

    /** The code of a country; {@link Countries} knows which there are. */
    @Target({ElementType.FIELD, ElementType.METHOD, ElementType.PARAMETER, ElementType.TYPE_USE})
    @Retention(RetentionPolicy.RUNTIME)
    @Constraint(validatedBy = {})
    @interface Country {

        /** Whether {@code ZZ} is valid. */
        boolean allowsUnknown() default true;

        String message() default "must be an ISO 3166-1 alpha-2 code such as \"DE\"";

        Class<?>[] groups() default {};

        Class<? extends Payload>[] payload() default {};
    }
}
