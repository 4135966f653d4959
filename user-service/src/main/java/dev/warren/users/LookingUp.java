package dev.warren.users;

import dev.warren.events.Search;
import dev.warren.events.UserLookup;
import dev.warren.messaging.requests.RequestException;
import dev.warren.messaging.requests.RequestException.Reason;
import dev.warren.users.domain.User;
import dev.warren.users.storage.Users;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.Optional;

/** Answers other services' requests for users. It takes no lock, because a reply may be outdated on arrival anyway. */
@Singleton
final class LookingUp {

    private final Users users;

    LookingUp(Users users) {
        this.users = users;
    }

    Search.Hits search(Search search) throws SQLException {
        return new Search.Hits(users.search(search.text(), Search.MOST_HITS + 1));
    }

    UserLookup.Found find(UserLookup question) throws SQLException {
        return users.find(question.userId().value())
                .flatMap(LookingUp::found)
                .orElseThrow(() -> new RequestException(Reason.NOT_FOUND, "there is no user " + question.userId()));
    }

    /** Returns nothing for an erased user. */
    private static Optional<UserLookup.Found> found(User user) {
        var credit = user.credit();
        return Optional.ofNullable(user.profile())
                .map(profile -> new UserLookup.Found(
                        user.id(),
                        profile.name(),
                        profile.email(),
                        new UserLookup.Credit(
                                credit.limitOrZero(),
                                credit.reserved(),
                                credit.availableOrZero(),
                                credit.limit() == null ? Boolean.TRUE : null)));
    }
}
