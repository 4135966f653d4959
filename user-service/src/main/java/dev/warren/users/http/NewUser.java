package dev.warren.users.http;

import dev.warren.users.http.MailableAddresses.Mailable;
import io.micronaut.context.annotation.Factory;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.validation.validator.constraints.ConstraintValidator;
import jakarta.inject.Singleton;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.PositiveOrZero;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The details of a user to register.
 *
 * @param creditLimit the maximum total of the user's unpaid orders. If it is omitted, the user has no limit
 */
@Introspected
record NewUser(
        @NotNull(message = "must be present") @Pattern(regexp = NewUser.NAME, message = NewUser.NAME_RULE)
        String name,

        @NotNull(message = "must be present") @Pattern(regexp = NewUser.EMAIL, message = NewUser.EMAIL_RULE) @Mailable
        String email,

        @Nullable @PositiveOrZero(message = "must not be negative but was {validatedValue}")
        Money creditLimit) {

    /** Something besides separators, no control characters, and nothing that UTF-8 cannot carry (lone surrogates). */
    static final String NAME = "(?=[\\s\\S]{1,200}\\z)\\p{Z}*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*";

    static final String NAME_RULE = "must be 1 to 200 characters, not blank, without control characters";

    private static final String ATOM = "[^\\p{Cc}\\p{Cs}\\p{Z}@<>,;:\"()\\[\\]\\\\.]+";

    private static final String LABEL = "[\\p{L}\\p{M}\\p{N}]([\\p{L}\\p{M}\\p{N}-]*[\\p{L}\\p{M}\\p{N}])?";

    static final int LONGEST_EMAIL = 254;

    /** Safe inside a mail header. The length comes first: a long text would exhaust the stack further on. */
    static final String EMAIL =
            "(?=[\\s\\S]{1," + LONGEST_EMAIL + "}\\z)" + ATOM + "(\\." + ATOM + ")*@" + LABEL + "(\\." + LABEL + ")*";

    static final String EMAIL_RULE = "must be one address such as ada@example.org, at most 254 characters";

    /** What annotations mean for money; its decimals and its size are checked while it is read. */
    @Factory
    static final class MoneyConstraints {

        @Singleton
        ConstraintValidator<PositiveOrZero, Money> positiveOrZero() {
            return (money, annotation, context) -> money == null || money.isPositiveOrZero();
        }
    }
}
