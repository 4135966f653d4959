package dev.warren.users.domain;

import dev.warren.events.UserEvent.CreditLimitChanged;
import dev.warren.events.UserEvent.UserErased;
import dev.warren.events.UserEvent.UserRegistered;
import dev.warren.events.UserEvent.UserUpdated;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Decision.Decided;
import dev.warren.users.domain.UserInput.ChangeCreditLimit;
import dev.warren.users.domain.UserInput.ChangeProfile;
import dev.warren.users.domain.UserInput.ChangeUser;
import dev.warren.users.domain.UserInput.EraseUser;
import dev.warren.users.domain.UserInput.RegisterUser;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/** What becomes of a user who is asked for over HTTP. Each change says one event, with the next sequence; no change says nothing. */
final class UserChanges {

    /** From the storing of an address until its order is committed and a check for open orders has ended. */
    private static final Duration LONGEST_PLACEMENT = Duration.ofSeconds(15);

    private UserChanges() {}

    static Decision<Account, Void> register(Account account, RegisterUser command, Instant now) {
        if (account.registration() != null) {
            // Its key was used before: this is the account of that time.
            return Decision.ignore();
        }
        if (account.user() != null) {
            return Decision.reject("user %s is already registered".formatted(command.userId()));
        }
        var profile = command.profile();
        var registered = new UserRegistered(command.userId(), profile.name(), profile.email());
        var user = new User(command.userId(), profile, Credit.upTo(command.creditLimit()), 2);
        var key = command.idempotencyKey();
        var next = key == null ? account.with(user) : account.with(user).with(Registration.of(command, key, now));
        return become(next).publish(registered, 1, now).publish(limitOf(user), 2, now);
    }

    /** @throws dev.warren.edge.problem.ProblemException if whoever asks has seen another version */
    static Decision<Account, Void> change(Account account, ChangeUser command, Instant now) {
        var user = account.user();
        if (user == null || user.profile() == null) {
            return Decision.ignore();
        }
        command.ifMatch().require(user.version());
        return switch (command) {
            case ChangeProfile it -> change(account, user, user.profile().with(it.name(), it.email()), now);
            case ChangeCreditLimit it -> change(account, user, it, now);
            case EraseUser it -> erase(account, user, it, now);
        };
    }

    private static Decision<Account, Void> change(Account account, User user, Profile profile, Instant now) {
        if (profile.equals(user.profile())) {
            return Decision.ignore();
        }
        var next = user.next(profile);
        var updated = new UserUpdated(user.id(), profile.name(), profile.email());
        return become(account.with(next)).publish(updated, next.sequence(), now);
    }

    /** Open orders keep what they have: a reservation stays until its order ends, and a waived order never counts. */
    private static Decision<Account, Void> change(Account account, User user, ChangeCreditLimit command, Instant now) {
        var credit = user.credit();
        var limit = command.creditLimit();
        if (limit != null && !limit.getCurrencyUnit().equals(credit.currency()) && !credit.mayChangeCurrency()) {
            return Decision.reject(("the account of user %s uses %s, but the requested credit limit is in %s; send the"
                            + " limit in %2$s, or remove the limit and wait until no credit is reserved")
                    .formatted(user.id(), credit.currency(), limit.getCurrencyUnit()));
        }
        if (Objects.equals(limit, credit.limit())) {
            return Decision.ignore();
        }
        var next = user.next(credit.withLimit(limit));
        return become(account.with(next)).publish(limitOf(next), next.sequence(), now);
    }

    private static CreditLimitChanged limitOf(User user) {
        var credit = user.credit();
        return new CreditLimitChanged(user.id(), credit.limitOrZero(), credit.limit() == null ? Boolean.TRUE : null);
    }

    private static Decision<Account, Void> erase(Account account, User user, EraseUser command, Instant now) {
        var checked = command.checkedOrders();
        if (checked != null && (!checked.containsAll(account.reservations().keySet()) || mayBePlacing(account, now))) {
            return Decision.ignore();
        }
        var next = user.erased();
        return become(account.with(next)).publish(new UserErased(user.id()), next.sequence(), now);
    }

    /**
     * An order stores its address before it is committed, so no check can see it until then. A free order has no credit
     * step that would cancel it after the erasure. Once its event has arrived, it has a reservation.
     */
    private static boolean mayBePlacing(Account account, Instant now) {
        return account.addressUsedAt() instanceof Instant used
                && now.isBefore(used.plus(LONGEST_PLACEMENT))
                && account.reservations().values().stream()
                        .allMatch(it -> it.answer().at().isBefore(used));
    }

    private static Decided<Account, Void> become(Account next) {
        return Decision.become(next);
    }
}
