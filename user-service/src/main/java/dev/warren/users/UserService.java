package dev.warren.users;

import com.fasterxml.jackson.databind.Module;
import dev.warren.Warren;
import dev.warren.events.ContractModule;
import dev.warren.events.EventContract;
import dev.warren.events.UserEvent;
import dev.warren.messaging.Commands;
import dev.warren.messaging.Messaging;
import dev.warren.messaging.Participant;
import dev.warren.messaging.requests.Formats;
import dev.warren.users.domain.Account;
import dev.warren.users.domain.CreditDecider;
import dev.warren.users.domain.CreditSettings;
import dev.warren.users.domain.UserInput;
import dev.warren.users.storage.AccountStates;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import io.micronaut.runtime.Micronaut;
import jakarta.inject.Singleton;
import java.util.Set;

// manual:begin
/**
 * Keeps accounts and their spending credit. {@link CreditDecider} decides on the consumed events that are listed
 * below, and publishes the events of {@link UserEvent}.
 */
@Factory
public final class UserService {

    public static final Participant PARTICIPANT = new Participant(
            "user-service",
            "user",
            Set.of("order.placed.v1", "order.placed.v2", "order.cancelled.v1"),
            Set.of("user.lookup.v1", "user.search.v1"));

    public static void main(String[] arguments) {
        Micronaut.run(UserService.class, arguments);
    }

    @Context
    Commands<UserInput, Account> commands(
            Messaging messaging, AccountStates states, LookingUp lookingUp, CreditSettings credit) {
        return Warren.service(PARTICIPANT, EventContract.PERSONAL, messaging)
                .requestFormats(new Formats(ContractModule.forEvents()))
                .answers(lookingUp.answers())
                .start(new CreditDecider(credit), states)
                .commands();
    }

    /** Serializes money in HTTP bodies in the same format as in events. */
    @Singleton
    Module contractModule() {
        return ContractModule.forHttp();
    }
}
// manual:end
