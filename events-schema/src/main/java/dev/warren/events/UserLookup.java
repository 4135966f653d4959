package dev.warren.events;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * A request to user-service for a user's name, email address and credit.
 *
 * @param userId the user to look up
 * @since 0.1.0
 */
public record UserLookup(UserId userId) {

    public UserLookup {
        Checks.present("userId", userId);
    }

    /** The reply, with the user's current data. It contains personal data, which {@code toString()} omits. */
    public record Found(UserId id, String name, String email, Credit credit) {

        public Found {
            Checks.present("id", id);
            Checks.name("name", name);
            Checks.email("email", email);
            Checks.present("credit", credit);
        }

        @Override
        public String toString() {
            return "Found[id=" + id + "]";
        }
    }

    /**
     * A user's credit.
     *
     * @param limit the maximum total of the user's unpaid orders; zero if the user has no limit
     * @param reserved the amount that is reserved for unpaid orders
     * @param available the amount that remains for new orders; zero if the user has no limit
     * @param unlimited true if the user has no limit; otherwise null
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Credit(
            Money limit,
            Money reserved,
            Money available,
            @Nullable Boolean unlimited) {

        public Credit {
            Checks.notNegative("limit", limit);
            Checks.notNegative("reserved", reserved);
            Checks.notNegative("available", available);
        }

        public Credit(Money limit, Money reserved, Money available) {
            this(limit, reserved, available, null);
        }
    }
}
