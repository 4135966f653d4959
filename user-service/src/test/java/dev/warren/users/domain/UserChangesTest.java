package dev.warren.users.domain;

import static dev.warren.users.Fixtures.ADA;
import static dev.warren.users.Fixtures.CONFIRMED;
import static dev.warren.users.Fixtures.LATER;
import static dev.warren.users.Fixtures.LIMIT;
import static dev.warren.users.Fixtures.NOTHING;
import static dev.warren.users.Fixtures.TOTAL;
import static dev.warren.users.Fixtures.USER;
import static dev.warren.users.Fixtures.aPaidReservation;
import static dev.warren.users.Fixtures.aReservation;
import static dev.warren.users.Fixtures.aUser;
import static dev.warren.users.Fixtures.aUserWithReserved;
import static dev.warren.users.Fixtures.aUserWithoutLimit;
import static dev.warren.users.Fixtures.accountOf;
import static dev.warren.users.Fixtures.anErasedUserWithReserved;
import static dev.warren.users.Fixtures.euros;
import static dev.warren.users.Fixtures.given;
import static dev.warren.users.Fixtures.givenNoAccount;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.edge.caching.IfMatch;
import dev.warren.edge.problem.ProblemException;
import dev.warren.events.UserEvent.CreditLimitChanged;
import dev.warren.events.UserEvent.UserErased;
import dev.warren.events.UserEvent.UserUpdated;
import dev.warren.messaging.PublishedEvent;
import dev.warren.users.domain.UserInput.ChangeCreditLimit;
import dev.warren.users.domain.UserInput.ChangeProfile;
import dev.warren.users.domain.UserInput.ChangeUser;
import dev.warren.users.domain.UserInput.EraseUser;
import io.micronaut.http.HttpRequest;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

class UserChangesTest {

    private static final Profile COUNTESS = new Profile("Ada King", ADA.email());

    @Test
    void a_new_name_is_told_of_together_with_the_address() {
        given(aUser())
                .when(profile("Ada King", null))
                .expectState(accountOf(new User(USER, COUNTESS, Credit.upTo(LIMIT), 3)))
                .expectPublished(new PublishedEvent(new UserUpdated(USER, "Ada King", ADA.email()), 3, LATER));
    }

    @Test
    void a_new_address_is_told_of_together_with_the_name() {
        given(aUser())
                .when(profile(null, "king@example.org"))
                .expectPublished(new PublishedEvent(new UserUpdated(USER, ADA.name(), "king@example.org"), 3, LATER));
    }

    @Test
    void a_change_that_changes_nothing_says_nothing() {
        given(aUser()).when(profile(ADA.name(), ADA.email())).expectIgnored();
        given(aUser()).when(limit(LIMIT)).expectIgnored();
    }

    @Test
    void a_new_limit_is_told_of() {
        given(aUserWithReserved(TOTAL))
                .when(limit(euros("500.00")))
                .expectState(accountOf(new User(USER, ADA, new Credit(euros("500.00"), TOTAL), 3)))
                .expectPublished(new PublishedEvent(new CreditLimitChanged(USER, euros("500.00")), 3, LATER));
    }

    @Test
    void a_limit_may_be_lowered_below_what_is_reserved() {
        given(aUserWithReserved(TOTAL))
                .when(limit(NOTHING))
                .expectState(accountOf(new User(USER, ADA, new Credit(NOTHING, TOTAL), 3)));
    }

    @Test
    void a_limit_in_another_currency_is_impossible() {
        given(aUser()).when(limit(Money.parse("USD 100.00"))).expectRejectedContaining("uses EUR");
    }

    @Test
    void a_removed_limit_leaves_an_open_order_its_reservation_until_it_is_paid() {
        var unlimited = accountOf(new User(USER, ADA, new Credit(null, TOTAL), 3), aReservation());

        given(accountOf(aUserWithReserved(TOTAL), aReservation()))
                .when(limit(null))
                .expectState(unlimited)
                .expectPublished(new PublishedEvent(new CreditLimitChanged(USER, NOTHING, true), 3, LATER));
        given(unlimited).when(limit(null)).expectIgnored();
        given(unlimited).when(limit(Money.parse("USD 100.00"))).expectRejectedContaining("uses EUR");
        given(unlimited)
                .when(CONFIRMED)
                .expectState(accountOf(new User(USER, ADA, Credit.upTo(null), 3), aPaidReservation()));
    }

    @Test
    void a_first_limit_may_be_zero_or_in_any_currency_and_earlier_orders_do_not_count_against_it() {
        var open = new Reservation.Waived(
                aReservation().orderId(), USER, TOTAL, aReservation().answer());
        for (Money first : List.of(NOTHING, Money.parse("USD 10.00"))) {
            given(accountOf(aUserWithoutLimit(), open))
                    .when(limit(first))
                    .expectState(accountOf(new User(USER, ADA, Credit.upTo(first), 3), open))
                    .expectPublished(new PublishedEvent(new CreditLimitChanged(USER, first), 3, LATER));
        }
    }

    @Test
    void whoever_is_erased_keeps_an_account_without_a_person() {
        given(aUserWithReserved(TOTAL))
                .when(new EraseUser(USER, IfMatch.ANYTHING))
                .expectState(accountOf(anErasedUserWithReserved(TOTAL)))
                .expectPublished(new PublishedEvent(new UserErased(USER), 3, LATER));
    }

    @Test
    void nobody_and_somebody_erased_have_nothing_to_change() {
        for (ChangeUser change :
                List.of(profile("Ada King", null), limit(NOTHING), new EraseUser(USER, IfMatch.ANYTHING))) {
            givenNoAccount().when(change).expectIgnored();
            given(anErasedUserWithReserved(TOTAL)).when(change).expectIgnored();
        }
    }

    @Test
    void a_change_of_what_was_seen_is_made_and_any_other_is_refused() {
        var seen = ifMatch(aUser().version());
        given(aUser())
                .when(new ChangeProfile(USER, "Ada King", null, seen))
                .expectState(accountOf(aUser().next(COUNTESS)));

        var changedSince = aUser().next(COUNTESS);
        var orderedSince = aUserWithReserved(TOTAL);
        for (User user : List.of(changedSince, orderedSince)) {
            assertThatThrownBy(() -> given(user).when(new ChangeCreditLimit(USER, NOTHING, seen)))
                    .isInstanceOf(ProblemException.class)
                    .hasMessageContaining("PRECONDITION_FAILED")
                    .hasMessageContaining(user.version());
        }
    }

    @Test
    void personal_data_stays_out_of_texts() {
        assertThat(profile("Ada King", "king@example.org").toString()).doesNotContain("Ada", "king@");
    }

    private static ChangeProfile profile(String name, String email) {
        return new ChangeProfile(USER, name, email, IfMatch.ANYTHING);
    }

    private static ChangeCreditLimit limit(Money limit) {
        return new ChangeCreditLimit(USER, limit, IfMatch.ANYTHING);
    }

    private static IfMatch ifMatch(String version) {
        return IfMatch.of(HttpRequest.GET("/").header("If-Match", '"' + version + '"'));
    }
}
