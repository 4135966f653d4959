package dev.warren.users.storage;

import static dev.warren.users.Fixtures.ADA;
import static dev.warren.users.Fixtures.CANCELLED;
import static dev.warren.users.Fixtures.LATER;
import static dev.warren.users.Fixtures.LIMIT;
import static dev.warren.users.Fixtures.NOTHING;
import static dev.warren.users.Fixtures.ORDER;
import static dev.warren.users.Fixtures.PLACED;
import static dev.warren.users.Fixtures.REGISTER;
import static dev.warren.users.Fixtures.SOMEBODY_ELSE;
import static dev.warren.users.Fixtures.START;
import static dev.warren.users.Fixtures.TOTAL;
import static dev.warren.users.Fixtures.USER;
import static dev.warren.users.Fixtures.aRefusal;
import static dev.warren.users.Fixtures.aReleasedReservation;
import static dev.warren.users.Fixtures.aReservation;
import static dev.warren.users.Fixtures.aUser;
import static dev.warren.users.Fixtures.aUserWithReserved;
import static dev.warren.users.Fixtures.accountOf;
import static dev.warren.users.Fixtures.anErasedUserWithReserved;
import static dev.warren.users.Fixtures.anOrderCancelledBeforeItWasPlaced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.edge.caching.IfMatch;
import dev.warren.events.Address;
import dev.warren.events.AddressStore;
import dev.warren.events.CreditRefusal;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.fixtures.MigratedDatabase;
import dev.warren.messaging.Decision;
import dev.warren.messaging.States.Change;
import dev.warren.users.Fixtures;
import dev.warren.users.domain.Account;
import dev.warren.users.domain.Answer;
import dev.warren.users.domain.Credit;
import dev.warren.users.domain.CreditDecider;
import dev.warren.users.domain.Reservation;
import dev.warren.users.domain.Reservation.Reserved;
import dev.warren.users.domain.User;
import dev.warren.users.domain.UserInput;
import dev.warren.users.domain.UserInput.EraseUser;
import dev.warren.users.domain.UserInput.OrderCancelled;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class AccountStatesIT {

    @RegisterExtension
    static final MigratedDatabase DATABASE = new MigratedDatabase();

    private final AccountStates states = new AccountStates();

    @AutoClose
    private final Connection connection = DATABASE.getConnection();

    AccountStatesIT() throws SQLException {}

    static Stream<User> everyUser() {
        return Stream.of(
                aUser(),
                Fixtures.aUserWithoutLimit(),
                new User(USER, ADA, Credit.upTo(NOTHING), 2),
                aUserWithReserved(TOTAL),
                anErasedUserWithReserved(TOTAL));
    }

    @ParameterizedTest
    @MethodSource("everyUser")
    void a_user_is_loaded_as_it_was_inserted(User user) throws SQLException {
        save(null, accountOf(user));

        assertThat(load(REGISTER)).isEqualTo(Map.of(USER, accountOf(user)));
    }

    @ParameterizedTest
    @MethodSource("everyUser")
    void a_user_is_loaded_as_it_was_updated(User user) throws SQLException {
        var fresh = accountOf(new User(USER, ADA, new Credit(LIMIT.plus(1), NOTHING), 1));
        save(null, fresh);
        save(fresh, accountOf(user));

        assertThat(load(REGISTER)).isEqualTo(Map.of(USER, accountOf(user)));
    }

    @Test
    void an_erasure_has_no_effect_after_an_order_that_its_check_may_have_missed() throws SQLException {
        var users = new Users(DATABASE);
        var account = accountOf(aUser());
        save(null, account);
        var early = new EraseUser(USER, IfMatch.ANYTHING, users.newestOrders(USER.value()));
        // Without credit limits, an order leaves the account's row as it is.
        save(
                account,
                account.with(new Reservation.Waived(
                        ORDER, USER, TOTAL, aReservation().answer())));
        var late = new EraseUser(USER, IfMatch.ANYTHING, users.newestOrders(USER.value()));
        var decider = new CreditDecider();

        assertThat(decider.decide(load(early).get(USER), early, LATER)).isInstanceOf(Decision.Ignored.class);
        assertThat(decider.decide(load(late).get(USER), late, LATER)).isInstanceOf(Decision.Decided.class);
    }

    @Test
    void an_erasure_has_no_effect_while_an_order_has_used_an_address_and_may_not_be_committed() throws Exception {
        var account = accountOf(aUser());
        save(null, account);
        var address = new AddressStore(USER, new Address("Ada", null, "Elm 1", null, null, "Leeds", null, "GB", null));
        new Addresses(DATABASE, Clock.fixed(LATER.minusSeconds(3600), ZoneOffset.UTC)).store(address);
        assertThat(erases(LATER)).isTrue();

        new Addresses(DATABASE, Clock.fixed(LATER, ZoneOffset.UTC)).store(address);
        assertThat(erases(LATER.plusSeconds(1))).isFalse();
        assertThat(erases(LATER.plusSeconds(15))).as("no order has followed").isTrue();

        save(account, account.with(new Reservation.Paid(ORDER, USER, NOTHING, Answer.first(LATER))));
        assertThat(erases(LATER.plusSeconds(1)))
                .as("the check has seen the order")
                .isTrue();
    }

    private boolean erases(Instant now) throws SQLException {
        var erasure = new EraseUser(USER, IfMatch.ANYTHING, new Users(DATABASE).newestOrders(USER.value()));
        return new CreditDecider().decide(load(erasure).get(USER), erasure, now) instanceof Decision.Decided;
    }

    static Stream<Reservation> everyReservation() {
        var refused = Arrays.stream(CreditRefusal.values()).map(Fixtures::aRefusal);
        return Stream.concat(
                refused,
                Stream.of(
                        aReservation(),
                        new Reservation.Waived(
                                aReservation().orderId(),
                                USER,
                                TOTAL,
                                aReservation().answer()),
                        Fixtures.aPaidReservation(),
                        aReleasedReservation(),
                        Fixtures.aReleaseAfterARefusal(),
                        anOrderCancelledBeforeItWasPlaced()));
    }

    @ParameterizedTest
    @MethodSource("everyReservation")
    void a_reservation_is_loaded_as_it_was_inserted(Reservation reservation) throws SQLException {
        save(null, accountOf(aUser(), reservation));

        assertThat(load(PLACED)).isEqualTo(Map.of(USER, accountOf(aUser(), reservation)));
    }

    @ParameterizedTest
    @MethodSource("everyReservation")
    void a_reservation_is_loaded_as_it_was_updated(Reservation reservation) throws SQLException {
        var before = accountOf(aUser(), new Reserved(ORDER, USER, LIMIT, new Answer(9, LATER)));
        save(null, before);
        save(before, accountOf(aUser(), reservation));

        assertThat(load(CANCELLED)).isEqualTo(Map.of(USER, accountOf(aUser(), reservation)));
    }

    @Test
    void what_was_refused_to_an_unknown_user_is_there_without_an_account() throws SQLException {
        var account = new Account(USER, null, Map.of(ORDER, aRefusal(CreditRefusal.UNKNOWN_USER)));
        save(null, account);

        assertThat(load(PLACED)).isEqualTo(Map.of(USER, account));
        save(account, new Account(USER, aUser(), account.reservations()));
        assertThat(load(PLACED)).isEqualTo(Map.of(USER, accountOf(aUser(), aRefusal(CreditRefusal.UNKNOWN_USER))));
    }

    @Test
    void only_the_reservations_in_question_are_loaded() throws SQLException {
        var other = new Reserved(new OrderId(new UUID(1, 2)), USER, TOTAL, new Answer(1, START));
        save(null, accountOf(aUser(), other));

        assertThat(load(PLACED)).isEqualTo(Map.of(USER, accountOf(aUser())));
    }

    /** So that the decision can tell, instead of meeting the row when it is saved. */
    @Test
    void a_reservation_is_shown_to_whomever_the_input_names() throws SQLException {
        save(null, accountOf(aUserWithReserved(TOTAL), aReservation()));

        assertThat(load(new OrderCancelled(ORDER, SOMEBODY_ELSE, TOTAL)))
                .isEqualTo(Map.of(SOMEBODY_ELSE, new Account(SOMEBODY_ELSE, null, Map.of(ORDER, aReservation()))));
    }

    @Test
    void a_limit_that_the_previous_release_sets_for_a_user_without_one_applies() throws SQLException {
        save(null, accountOf(Fixtures.aUserWithoutLimit()));

        DATABASE.executeAsOwner("update accounts set limit_minor = 10000");

        assertThat(load(REGISTER)).isEqualTo(Map.of(USER, accountOf(aUser())));
    }

    @Test
    void credit_below_zero_is_refused_by_the_database_too() throws SQLException {
        try (var insert = connection.prepareStatement(
                "insert into accounts values (?, 'Ada', 'ada@example.org', 'EUR', 100, -1, 1)")) {
            insert.setObject(1, USER.value());
            assertThatThrownBy(insert::executeUpdate).hasMessageContaining("accounts_reserved_minor_check");
        }
    }

    private void save(Account before, Account after) throws SQLException {
        states.save(connection, List.of(new Change<>(before, after)));
    }

    private Map<UserId, Account> load(UserInput... inputs) throws SQLException {
        return states.load(connection, List.of(inputs));
    }
}
