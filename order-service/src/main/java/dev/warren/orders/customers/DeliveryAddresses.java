package dev.warren.orders.customers;

import dev.warren.events.Address;
import dev.warren.events.AddressLookup;
import dev.warren.events.AddressStore;
import dev.warren.events.Catalogue;
import dev.warren.events.EventContract;
import dev.warren.events.UserId;
import dev.warren.messaging.UnavailableException;
import dev.warren.messaging.requests.Request;
import dev.warren.messaging.requests.Requests;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;

/**
 * Stores and reads delivery addresses, which only user-service keeps. Each method blocks for up to 5 seconds, and
 * throws {@link UnavailableException} if the request fails for any reason. Thread-safe.
 */
@Singleton
public final class DeliveryAddresses {

    private static final Request<AddressStore, AddressStore.Stored> STORE =
            EventContract.request(Catalogue.ADDRESS_STORE);
    private static final Request<AddressLookup, AddressLookup.Found> LOOKUP =
            EventContract.request(Catalogue.ADDRESS_LOOKUP);
    private static final Duration DEADLINE = Duration.ofSeconds(5);

    private final Requests requests;

    DeliveryAddresses(Requests requests) {
        this.requests = requests;
    }

    /** Returns the address's ID, which is the same for equal addresses; empty if the user is unknown or erased. */
    public Optional<UUID> store(UserId user, Address address) {
        return Optional.ofNullable(ask(STORE, new AddressStore(user, address)).addressId());
    }

    /** Returns an empty result if the address has been erased. */
    public Optional<Address> find(UserId user, UUID addressId) {
        return Optional.ofNullable(
                ask(LOOKUP, new AddressLookup(user, addressId)).address());
    }

    private <Q, A> A ask(Request<Q, A> request, Q question) {
        try {
            return requests.ask(request, question, DEADLINE).join();
        } catch (CompletionException e) {
            throw new UnavailableException(
                    "user-service did not reply, so delivery addresses are unavailable",
                    Duration.ofSeconds(2),
                    e.getCause());
        }
    }
}
