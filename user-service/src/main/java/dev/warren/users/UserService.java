package dev.warren.users;

import com.fasterxml.jackson.databind.Module;
import dev.warren.Saga;
import dev.warren.Warren;
import dev.warren.edge.beans.ServiceDescription;
import dev.warren.edge.beans.ServiceHost;
import dev.warren.events.Catalogue;
import dev.warren.events.ContractModule;
import dev.warren.events.EventContract;
import dev.warren.events.UserEvent;
import dev.warren.events.UserEvent.UserErased;
import dev.warren.events.UserEvent.UserRegistered;
import dev.warren.events.UserEvent.UserUpdated;
import dev.warren.messaging.Commands;
import dev.warren.messaging.requests.Requests;
import dev.warren.users.domain.Account;
import dev.warren.users.domain.CreditDecider;
import dev.warren.users.domain.CreditSettings;
import dev.warren.users.domain.UserInput;
import dev.warren.users.storage.AccountStates;
import dev.warren.users.storage.Addresses;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import io.micronaut.runtime.Micronaut;
import jakarta.inject.Singleton;

/** Keeps accounts and their credit limits. {@link CreditDecider} decides on the consumed events. */
@Factory
public final class UserService {

    public static final ServiceDescription DESCRIPTION = new ServiceDescription(() -> Warren.service("user-service")
            .publishes(UserEvent.class)
            .consumes(CreditDecider.CONSUMED.toArray(Class<?>[]::new))
            .erasesSubjectOn(UserErased.class, UserRegistered.class, UserUpdated.class));

    public static void main(String[] arguments) {
        Micronaut.run(UserService.class, arguments);
    }

    @Context
    Saga<UserInput, Account> saga(
            ServiceHost host, AccountStates states, LookingUp users, Addresses addresses, CreditSettings credit)
            throws InterruptedException {
        return host.configure(DESCRIPTION)
                .answers(EventContract.request(Catalogue.USER_LOOKUP), users::find)
                .answers(EventContract.request(Catalogue.USER_SEARCH), users::search)
                .answers(EventContract.request(Catalogue.ADDRESS_STORE), addresses::store)
                .answers(EventContract.request(Catalogue.ADDRESS_LOOKUP), addresses::find)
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
