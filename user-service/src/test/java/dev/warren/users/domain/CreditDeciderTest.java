package dev.warren.users.domain;

import static dev.warren.events.CreditRefusal.INSUFFICIENT_CREDIT;
import static dev.warren.events.CreditRefusal.UNKNOWN_USER;
import static dev.warren.users.Fixtures.ADA;
import static dev.warren.users.Fixtures.CANCELLED;
import static dev.warren.users.Fixtures.CONFIRMED;
import static dev.warren.users.Fixtures.LIMIT;
import static dev.warren.users.Fixtures.NOTHING;
import static dev.warren.users.Fixtures.ORDER;
import static dev.warren.users.Fixtures.PLACED;
import static dev.warren.users.Fixtures.REGISTER;
import static dev.warren.users.Fixtures.SOMEBODY_ELSE;
import static dev.warren.users.Fixtures.START;
import static dev.warren.users.Fixtures.TOTAL;
import static dev.warren.users.Fixtures.USER;
import static dev.warren.users.Fixtures.aPaidReservation;
import static dev.warren.users.Fixtures.aRefusal;
import static dev.warren.users.Fixtures.aReleaseAfterARefusal;
import static dev.warren.users.Fixtures.aReleasedReservation;
import static dev.warren.users.Fixtures.aReservation;
import static dev.warren.users.Fixtures.aUser;
import static dev.warren.users.Fixtures.aUserWithReserved;
import static dev.warren.users.Fixtures.aUserWithoutLimit;
import static dev.warren.users.Fixtures.accountOf;
import static dev.warren.users.Fixtures.accountOfNobody;
import static dev.warren.users.Fixtures.anAccountWithAReservation;
import static dev.warren.users.Fixtures.anErasedUserWithReserved;
import static dev.warren.users.Fixtures.anOrderCancelledBeforeItWasPlaced;
import static dev.warren.users.Fixtures.euros;
import static dev.warren.users.Fixtures.given;
import static dev.warren.users.Fixtures.givenNoAccount;
import static dev.warren.users.Fixtures.placed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.OrderEvent;
import dev.warren.messaging.PublishedEvent;
import dev.warren.simulation.Story;
import dev.warren.users.domain.UserInput.OrderCancelled;
import dev.warren.users.domain.UserInput.OrderConfirmed;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

class CreditDeciderTest {

    private final CreditDecider decider = new CreditDecider();

    @Test
    void registering_under_an_id_that_is_taken_is_impossible() {
        given(aUser()).when(REGISTER).expectRejectedContaining("user " + USER + " is already registered");
    }

    @Test
    void a_refusal_from_before_the_registration_stays() {
        given(accountOfNobody(aRefusal(UNKNOWN_USER)))
                .when(REGISTER)
                .expectState(accountOf(aUser(), aRefusal(UNKNOWN_USER)));
    }

    @Test
    void an_order_of_exactly_what_is_available_reserves_it_all() {
        var reservation = new Reservation.Reserved(ORDER, USER, euros("57.50"), Answer.first(START));
        given(aUserWithReserved(TOTAL))
                .at(START)
                .when(placed(euros("57.50")))
                .expectState(accountOf(aUserWithReserved(LIMIT), reservation))
                .expectPublished(eventOf(reservation));
    }

    @Test
    void without_credit_limits_any_order_of_a_known_user_proceeds_and_uses_no_credit() {
        var unlimited = new CreditDecider(new CreditSettings(false));
        Money total = Money.parse("JPY 900000");
        var waived = new Reservation.Waived(ORDER, USER, total, Answer.first(START));

        Story.of(unlimited)
                .givenState(accountOf(aUser()))
                .at(START)
                .when(placed(total))
                .expectState(accountOf(aUser(), waived))
                .expectPublished(eventOf(waived));
        Story.of(unlimited).at(START).when(placed(total)).expectState(accountOfNobody(aRefusal(UNKNOWN_USER)));
    }

    @Test
    void a_waived_order_releases_nothing_even_after_credit_limits_are_turned_on() {
        var waived = new Reservation.Waived(ORDER, USER, TOTAL, Answer.first(START));
        var released = new Reservation.Released(
                ORDER, USER, euros("0.00"), Answer.first(START).next(START));

        given(accountOf(aUserWithReserved(TOTAL), waived))
                .at(START)
                .when(new OrderCancelled(ORDER, USER, TOTAL))
                .expectState(accountOf(aUserWithReserved(TOTAL), released));
    }

    @Test
    void a_user_without_a_limit_can_order_any_amount_in_any_currency() {
        Money total = Money.parse("JPY 900000");
        var waived = new Reservation.Waived(ORDER, USER, total, Answer.first(START));

        given(aUserWithoutLimit())
                .at(START)
                .when(placed(total))
                .expectState(accountOf(aUserWithoutLimit(), waived))
                .expectPublished(eventOf(waived));
    }

    @Test
    void a_limit_of_zero_grants_nothing() {
        given(new User(USER, ADA, Credit.upTo(NOTHING), 2))
                .at(START)
                .when(PLACED)
                .expectPublished(eventOf(aRefusal(INSUFFICIENT_CREDIT)));
    }

    @Test
    void a_confirmation_frees_the_credit_without_an_event() {
        given(anAccountWithAReservation())
                .when(CONFIRMED)
                .expectState(accountOf(aUser(), aPaidReservation()))
                .expectPublished();
    }

    @Test
    void a_confirmation_frees_the_credit_even_after_credit_limits_are_turned_off() {
        Story.of(new CreditDecider(new CreditSettings(false)))
                .givenState(anAccountWithAReservation())
                .when(CONFIRMED)
                .expectState(accountOf(aUser(), aPaidReservation()));
    }

    @Test
    void the_cancellation_of_a_paid_order_is_answered_and_releases_nothing_again() {
        var released = new Reservation.Released(ORDER, USER, NOTHING, new Answer(2, START));

        given(accountOf(aUserWithReserved(LIMIT), aPaidReservation()))
                .at(START)
                .when(CANCELLED)
                .expectState(accountOf(aUserWithReserved(LIMIT), released))
                .expectPublished(eventOf(released));
    }

    @Test
    void a_paid_order_placed_again_gets_its_first_answer_and_reserves_nothing() {
        given(accountOf(aUser(), aPaidReservation()))
                .when(PLACED)
                .expectState(accountOf(aUser(), aPaidReservation()))
                .expectPublished(eventOf(aReservation()));
    }

    @Test
    void a_confirmation_whose_reservation_a_restore_has_lost_is_recorded_as_paid() {
        given(aUser())
                .at(START)
                .when(CONFIRMED)
                .expectState(accountOf(aUser(), aPaidReservation()))
                .expectPublished();
    }

    @Test
    void a_confirmation_of_an_order_that_holds_no_credit_changes_nothing() {
        var waived = new Reservation.Waived(ORDER, USER, TOTAL, Answer.first(START));
        for (var reservation : List.of(
                aPaidReservation(), waived, aRefusal(), aReleasedReservation(), anOrderCancelledBeforeItWasPlaced())) {
            given(accountOf(aUserWithReserved(LIMIT), reservation))
                    .when(CONFIRMED)
                    .expectIgnored();
        }
    }

    @Test
    void a_free_order_is_recorded_by_its_first_event_and_gets_no_credit_event() {
        var recorded = accountOf(aUser(), new Reservation.Paid(ORDER, USER, NOTHING, Answer.first(START)));
        for (UserInput input :
                List.of(new OrderConfirmed(ORDER, USER, NOTHING), new OrderCancelled(ORDER, USER, NOTHING))) {
            given(aUser()).at(START).when(input).expectState(recorded).expectPublished();
            given(recorded).when(input).expectIgnored();
        }
    }

    @Test
    void an_order_of_a_cent_too_much_is_refused() {
        given(aUserWithReserved(TOTAL))
                .at(START)
                .when(placed(euros("57.51")))
                .expectState(accountOf(aUserWithReserved(TOTAL), aRefusal(INSUFFICIENT_CREDIT)))
                .expectPublished(eventOf(aRefusal(INSUFFICIENT_CREDIT)));
    }

    @Test
    void an_order_of_an_erased_user_is_refused() {
        var erased = anErasedUserWithReserved(NOTHING);
        given(erased)
                .at(START)
                .when(PLACED)
                .expectState(accountOf(erased, aRefusal(UNKNOWN_USER)))
                .expectPublished(eventOf(aRefusal(UNKNOWN_USER)));
    }

    @Test
    void a_limit_that_was_lowered_below_what_is_reserved_grants_nothing() {
        var user = new User(USER, ADA, new Credit(euros("10.00"), TOTAL), 3);
        assertThat(user.credit().available()).isEqualTo(NOTHING);
        given(user).at(START).when(placed(euros("0.01"))).expectPublished(eventOf(aRefusal(INSUFFICIENT_CREDIT)));
    }

    @Test
    void a_total_beside_which_the_sum_would_overflow_is_refused() {
        given(aUserWithReserved(LIMIT))
                .at(START)
                .when(placed(Money.ofMinor(LIMIT.getCurrencyUnit(), Long.MAX_VALUE)))
                .expectPublished(eventOf(aRefusal(INSUFFICIENT_CREDIT)));
    }

    @Test
    void a_reserved_order_placed_again_is_answered_as_before() {
        given(anAccountWithAReservation())
                .when(PLACED)
                .expectState(anAccountWithAReservation())
                .expectPublished(eventOf(aReservation()));
    }

    @Test
    void a_refused_order_placed_again_is_answered_as_before_although_there_is_credit_by_now() {
        given(accountOf(aUser(), aRefusal()))
                .when(PLACED)
                .expectState(accountOf(aUser(), aRefusal()))
                .expectPublished(eventOf(aRefusal()));
    }

    @Test
    void a_cancelled_order_of_an_erased_user_gives_back_what_it_reserved() {
        given(accountOf(anErasedUserWithReserved(TOTAL), aReservation()))
                .at(START)
                .when(CANCELLED)
                .expectState(accountOf(anErasedUserWithReserved(NOTHING), aReleasedReservation()))
                .expectPublished(eventOf(aReleasedReservation()));
    }

    /** It may have been cancelled by its customer before it heard of the refusal, and waits for the release. */
    @Test
    void a_cancelled_order_that_was_refused_is_answered_with_a_release_of_nothing() {
        given(accountOf(aUser(), aRefusal()))
                .at(START)
                .when(CANCELLED)
                .expectState(accountOf(aUser(), aReleaseAfterARefusal()))
                .expectPublished(eventOf(aReleaseAfterARefusal()));
    }

    @Test
    void so_it_is_for_an_unknown_user() {
        givenNoAccount()
                .at(START)
                .when(CANCELLED)
                .expectState(accountOfNobody(anOrderCancelledBeforeItWasPlaced()))
                .expectPublished(eventOf(anOrderCancelledBeforeItWasPlaced()));
    }

    @Test
    void an_order_cancelled_again_is_answered_as_before() {
        for (var release :
                List.of(aReleasedReservation(), aReleaseAfterARefusal(), anOrderCancelledBeforeItWasPlaced())) {
            given(accountOf(aUser(), release))
                    .when(CANCELLED)
                    .expectState(accountOf(aUser(), release))
                    .expectPublished(eventOf(release));
        }
    }

    @Test
    void a_released_order_placed_again_reserves_nothing_and_is_told_of_the_release_again() {
        given(accountOf(aUser(), aReleasedReservation()))
                .when(PLACED)
                .expectState(accountOf(aUser(), aReleasedReservation()))
                .expectPublished(eventOf(aReleasedReservation()));
    }

    @Test
    void an_order_that_belongs_to_somebody_else_is_impossible() {
        var mistaken =
                new Account(SOMEBODY_ELSE, null, anAccountWithAReservation().reservations());
        given(mistaken)
                .when(new OrderCancelled(ORDER, SOMEBODY_ELSE, TOTAL))
                .expectRejectedContaining("order " + ORDER + " belongs to user " + USER);
    }

    @Test
    void an_order_that_now_names_another_amount_or_currency_is_impossible() {
        given(anAccountWithAReservation())
                .when(new OrderCancelled(ORDER, USER, euros("0.01")))
                .expectRejectedContaining(
                        "'order cancelled' for order %s was rejected: its total is EUR 0.01".formatted(ORDER));
        given(anAccountWithAReservation())
                .when(placed(euros("99.00")))
                .expectRejectedContaining("its total is EUR 99.00");
        given(accountOf(aUser(), aReleasedReservation()))
                .when(placed(euros("99.00")))
                .expectRejectedContaining("its total is EUR 99.00");
        given(accountOf(aUser(), anOrderCancelledBeforeItWasPlaced()))
                .when(placed(Money.parse("USD 42.50")))
                .expectRejectedContaining("its total is USD 42.50");
    }

    @Test
    void a_reservation_of_somebody_who_never_registered_is_impossible() {
        given(accountOfNobody(aReservation())).when(CANCELLED).expectRejectedContaining("who is not registered");
    }

    @Test
    void other_events_are_not_heard() {
        assertThatThrownBy(() -> decider.toInput(new OrderEvent.OrderFulfilled(ORDER, USER), 3))
                .hasMessageContaining("does not consume OrderFulfilled");
    }

    @Test
    void personal_data_stays_out_of_texts() {
        assertThat(accountOf(aUser()) + " " + REGISTER).doesNotContain("Ada", "ada@");
    }

    private static PublishedEvent eventOf(Reservation reservation) {
        return new PublishedEvent(
                reservation.event(),
                reservation.answer().sequence(),
                reservation.answer().at());
    }
}
