package dev.warren.users;

import dev.warren.edge.idempotency.IdempotencyKey;
import dev.warren.edge.idempotency.IdempotencyKeys;
import dev.warren.edge.idempotency.InFlightRequests;
import dev.warren.edge.problem.ProblemException;
import dev.warren.messaging.Commands;
import dev.warren.users.domain.Account;
import dev.warren.users.domain.UserInput;
import dev.warren.users.domain.UserInput.RegisterUser;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;

/** Opens accounts. */
@Singleton
public final class Registering {

    /**
     * The account of a registered user, who may have been erased since.
     *
     * @param isReplay whether before, under the same idempotency key
     */
    public record Registered(Account account, boolean isReplay) {}

    private final Commands<UserInput, Account> commands;
    private final InFlightRequests<IdempotencyKey, Account> underWay = new InFlightRequests<>();

    Registering(Commands<UserInput, Account> commands) {
        this.commands = commands;
    }

    /**
     * Registers a user, or finds the one that the same caller has registered under the same key, who may have been
     * erased since. Never blocks. Thread-safe.
     *
     * @return completes once the account is committed together with its event. Fails as {@link Commands#submit} does,
     *     and with a {@link ProblemException} when the key was used for another user
     */
    public CompletableFuture<Registered> register(RegisterUser command) {
        return submit(command).thenApply(account -> {
            var key = command.idempotencyKey();
            var first = account.registration();
            if (key != null && first != null && !first.isOf(command)) {
                throw IdempotencyKeys.reused(key.key(), "user " + account.userId());
            }
            return new Registered(account, !account.userId().equals(command.userId()));
        });
    }

    private CompletableFuture<Account> submit(RegisterUser command) {
        return command.idempotencyKey() == null
                ? commands.submit(command)
                : underWay.share(command.idempotencyKey(), () -> commands.submit(command));
    }
}
