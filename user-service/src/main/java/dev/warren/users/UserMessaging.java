package dev.warren.users;

import com.fasterxml.jackson.databind.Module;
import dev.warren.events.ContractModule;
import dev.warren.events.EventContract;
import dev.warren.messaging.Commands;
import dev.warren.messaging.Messaging;
import dev.warren.messaging.requests.Formats;
import dev.warren.users.domain.Account;
import dev.warren.users.domain.CreditDecider;
import dev.warren.users.domain.CreditSettings;
import dev.warren.users.domain.UserInput;
import dev.warren.users.storage.AccountStates;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import jakarta.inject.Singleton;

/** Puts the service on the runtime. */
// manual:begin
@Factory
final class UserMessaging {

    @Context
    Commands<UserInput, Account> commands(
            Messaging messaging, AccountStates states, LookingUp lookingUp, CreditSettings credit) {
        var commands =
                messaging.serve(UserService.PARTICIPANT, EventContract.PERSONAL, new CreditDecider(credit), states);
        messaging.answer(new Formats(ContractModule.forEvents()), lookingUp.answers());
        return commands;
    }

    /** Serializes money in HTTP bodies in the same format as in events. */
    @Singleton
    Module contractModule() {
        return ContractModule.forHttp();
    }
}
// manual:end
