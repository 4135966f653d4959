package dev.warren.users;

import static dev.warren.users.Fixtures.ADA;
import static dev.warren.users.Fixtures.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.uuid.Generators;
import dev.warren.events.Address;
import dev.warren.events.AddressLookup;
import dev.warren.events.AddressStore;
import dev.warren.events.Catalogue;
import dev.warren.events.EventContract;
import dev.warren.events.RequestType;
import dev.warren.events.UserId;
import dev.warren.local.Await;
import dev.warren.local.internal.service.RunningService;
import dev.warren.messaging.requests.Requests;
import dev.warren.users.domain.UserInput.RegisterUser;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Stores, reads and erases delivery addresses through the broker, as the other services do. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class AddressRequestsIT {

    private static final Address HOME = address("Große \"Straße\" 1");

    @AutoClose
    private final Infrastructure infrastructure = new Infrastructure();

    private final RunningService service = infrastructure.startService();
    private final Requests requests = service.bean(Requests.class);

    @BeforeAll
    void awaitRequests() {
        await().until(requests::isOpen);
    }

    @Test
    void equal_addresses_of_one_user_share_an_id_also_when_they_are_stored_at_once() {
        UserId user = register();

        var replies = IntStream.range(0, 8)
                .mapToObj(i -> ask(Catalogue.ADDRESS_STORE, new AddressStore(user, HOME)))
                .toList();

        UUID id = replies.getFirst().join().addressId();
        assertThat(replies).extracting(it -> it.join().addressId()).containsOnly(id);
        assertThat(find(user, id)).isEqualTo(HOME);
        assertThat(store(user, address("Other Street 2"))).isNotNull().isNotEqualTo(id);
        assertThat(store(register(), HOME)).isNotNull().isNotEqualTo(id);
    }

    /** With another form, a request that is repeated after an upgrade would get another ID. */
    @Test
    void the_stored_form_never_changes() {
        UserId user = register();
        store(user, HOME);

        assertThat(rows(user)).containsExactly("""
                {"name":"Ada","line1":"Große \\"Straße\\" 1","postalCode":"10115","city":"Berlin","country":"DE"}""");
    }

    @Test
    void an_address_is_found_only_for_its_user_and_stored_only_for_a_known_one() {
        assertThat(find(register(), store(register(), HOME))).isNull();
        assertThat(store(new UserId(UUID.randomUUID()), HOME)).isNull();
    }

    @Test
    void an_erasure_removes_the_users_addresses_at_once_also_those_that_arrive_meanwhile() {
        UserId user = register();
        UserId other = register();
        UUID erased = store(user, HOME);
        UUID kept = store(other, HOME);

        var racing = IntStream.range(0, 20)
                .mapToObj(i -> ask(Catalogue.ADDRESS_STORE, new AddressStore(user, address("Street " + i))))
                .toList();
        service.client().send("DELETE", "/users/" + user + "?force=true", "").json(202);

        assertThat(find(user, erased)).isNull();
        racing.forEach(CompletableFuture::join);
        assertThat(store(user, HOME)).isNull();
        assertThat(rows(user)).isEmpty();
        assertThat(find(other, kept)).isEqualTo(HOME);
    }

    private static Address address(String street) {
        return new Address("Ada", null, street, null, "10115", "Berlin", null, "DE", null);
    }

    private UserId register() {
        var user = new UserId(Generators.timeBasedEpochGenerator().generate());
        service.bean(Registering.class)
                .register(new RegisterUser(user, ADA, LIMIT))
                .join();
        return user;
    }

    private List<String> rows(UserId user) {
        return infrastructure.texts("select address from addresses where user_id = '%s'".formatted(user));
    }

    private @Nullable UUID store(UserId user, Address address) {
        return ask(Catalogue.ADDRESS_STORE, new AddressStore(user, address))
                .join()
                .addressId();
    }

    private @Nullable Address find(UserId user, UUID id) {
        return ask(Catalogue.ADDRESS_LOOKUP, new AddressLookup(user, id)).join().address();
    }

    private <Q, A> CompletableFuture<A> ask(RequestType<Q, A> type, Q question) {
        return requests.ask(EventContract.request(type), question, Await.LIMIT);
    }
}
