package dev.warren.users;

import com.fasterxml.jackson.databind.Module;
import dev.warren.Warren;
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
        return Warren.service(UserService.PARTICIPANT, EventContract.PERSONAL, messaging)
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
