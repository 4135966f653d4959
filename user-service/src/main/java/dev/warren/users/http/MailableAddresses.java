package dev.warren.users.http;

import com.ibm.icu.text.IDNA;
import dev.warren.users.AddressSettings;
import io.micronaut.context.annotation.Factory;
import io.micronaut.validation.validator.constraints.ConstraintValidator;
import jakarta.inject.Singleton;
import jakarta.validation.Constraint;
import jakarta.validation.Payload;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Optional;
import java.util.regex.Pattern;

/** Refuses addresses at the door to which notification-service could never send a mail. */
@Factory
final class MailableAddresses {

    private static final Pattern ASCII = Pattern.compile("\\p{ASCII}*");

    /** An encoded word (RFC 2047) or a direction control, with which a mail program would show another address. */
    private static final Pattern DISGUISE = Pattern.compile("=\\?[^?]*\\?[bqBQ]\\?|[\\u202A-\\u202E\\u2066-\\u2069]");

    /** UTS 46 without its transitional way, as mail servers and browsers go by: {@code straße.de} is not {@code strasse.de}. */
    private static final int RULES =
            IDNA.USE_STD3_RULES | IDNA.CHECK_BIDI | IDNA.CHECK_CONTEXTJ | IDNA.NONTRANSITIONAL_TO_ASCII;

    private final boolean smtputf8;

    MailableAddresses(AddressSettings settings) {
        this.smtputf8 = settings.smtputf8();
    }

    @Singleton
    ConstraintValidator<Mailable, String> mailable() {
        return (email, annotation, context) -> {
            var wrong = email == null ? Optional.<String>empty() : wrong(email);
            wrong.ifPresent(context::messageTemplate);
            return wrong.isEmpty();
        };
    }

    /** Why nothing can be sent to it, or empty; whether it is an address at all is asked elsewhere. */
    Optional<String> wrong(String email) {
        if (DISGUISE.matcher(email).find()) {
            return Optional.of("must not contain an encoded word or a character that changes the direction of text");
        }
        int at = email.lastIndexOf('@');
        // ICU throws an exception for a very long label.
        if (at < 0
                || email.codePointCount(0, email.length()) > NewUser.LONGEST_EMAIL
                || ASCII.matcher(email).matches()) {
            return Optional.empty();
        }
        if (!smtputf8 && !ASCII.matcher(email.substring(0, at)).matches()) {
            return Optional.of("must be ASCII before the @, because the mail server does not accept other addresses");
        }
        return hasAsciiForm(email.substring(at + 1))
                ? Optional.empty()
                : Optional.of("must have a domain that can be written in ASCII (UTS 46) after the @");
    }

    private static boolean hasAsciiForm(String domain) {
        var info = new IDNA.Info();
        IDNA.getUTS46Instance(RULES).nameToASCII(domain, new StringBuilder(), info);
        return !info.hasErrors();
    }

    /** An address that a mail server can be given; {@link MailableAddresses} knows which. */
    @Target({ElementType.FIELD, ElementType.METHOD, ElementType.PARAMETER, ElementType.TYPE_USE})
    @Retention(RetentionPolicy.RUNTIME)
    @Constraint(validatedBy = {})
    @interface Mailable {

        String message() default "must be an address that email can be sent to";

        Class<?>[] groups() default {};

        Class<? extends Payload>[] payload() default {};
    }
}
