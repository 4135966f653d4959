package dev.warren.users.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.users.domain.Credit;
import dev.warren.users.domain.User;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpStatus;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** A user and the user's credit. */
@Introspected
@JsonInclude(JsonInclude.Include.ALWAYS)
record UserView(UUID id, String name, String email, CreditView credit) {

    /** @throws ProblemException 410 {@code GONE} if the user was erased */
    static UserView of(User user) {
        var profile = user.profile();
        if (profile == null) {
            throw new ProblemException(
                    HttpStatus.GONE,
                    Codes.GONE,
                    "user " + user.id() + " was erased, and their personal data is no longer stored");
        }
        return new UserView(user.id().value(), profile.name(), profile.email(), CreditView.of(user.credit()));
    }

    /**
     * @param limit the maximum total of the user's unpaid orders; omitted if the user has no limit
     * @param reserved the credit that is reserved for unpaid orders
     * @param available the credit that is available for new orders; omitted if the user has no limit
     */
    @Introspected
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record CreditView(
            @Nullable Money limit, Money reserved, @Nullable Money available) {

        static CreditView of(Credit credit) {
            return new CreditView(credit.limit(), credit.reserved(), credit.available());
        }
    }
}
