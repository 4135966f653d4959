package dev.warren.users;

import com.fasterxml.jackson.databind.Module;
import dev.warren.Saga;
import dev.warren.Warren;
import dev.warren.events.ContractModule;
import dev.warren.events.EventContract;
import dev.warren.events.UserEvent;
import dev.warren.messaging.Commands;
import dev.warren.messaging.Messaging;
import dev.warren.messaging.Participant;
import dev.warren.messaging.requests.Formats;
import dev.warren.messaging.requests.Requests;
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
 * Keeps accounts and their credit limits. {@link CreditDecider} decides on the consumed events that are listed
 * below, and publishes the events of {@link UserEvent}.
 */
@Factory
public final class UserService {

    public static final Participant PARTICIPANT = new Participant(
            "user-service",
            "user",
            Set.of("order.placed.v1", "order.placed.v2", "order.confirmed.v1", "order.cancelled.v1"),
            Set.of("user.lookup.v1", "user.search.v1"));

    public static void main(String[] arguments) {
        Micronaut.run(UserService.class, arguments);
    }

    @Context
    Saga<UserInput, Account> saga(
            Messaging messaging, AccountStates states, LookingUp lookingUp, CreditSettings credit) {
        return Warren.service(PARTICIPANT, EventContract.PERSONAL, messaging)
                .requestFormats(new Formats(ContractModule.forEvents()))
                .answers(lookingUp.answers())
                .start(new CreditDecider(credit), states);
    }

    @Context
    Commands<UserInput, Account> commands(Saga<UserInput, Account> saga) {
        return saga.commands();
    }

    @Context
    Requests requests(Saga<UserInput, Account> saga) {
        return saga.warren().requests();
    }

    /** Serializes money in HTTP bodies in the same format as in events. */
    @Singleton
    Module contractModule() {
        return ContractModule.forHttp();
    }
}
// manual:end
