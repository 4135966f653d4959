package dev.warren.system.people;

import static dev.warren.system.people.Rule.NEVER_UNIT_AND_MONEY;

import dev.warren.system.people.Unit.Place;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * How much money people meant the customer to get back, in whole euros. It never reads Warren's records. The two bounds
 * differ only by what an operator's request named, or what the bank or the Dashboard did.
 */
final class Debt {

    private final Goods goods;
    private final IntSupplier returnedAtStripe;
    private final int total;

    /** The customer must end with this much. */
    private int least;

    /** No payment by Warren may take the customer beyond this. */
    private int most;

    private int paidByHand;
    private int withheld;
    private int justTakenBack;

    /** What Warren may take for a debt, although the customer has got it in another way or has waived it. */
    private int covered;

    /** Whether a refund that an operator asked for by its amount may still be on its way. */
    private boolean isNamedRefundOpen;

    Debt(Goods goods, IntSupplier returnedAtStripe) {
        this.goods = goods;
        this.returnedAtStripe = returnedAtStripe;
        total = goods.units.stream().mapToInt(it -> it.worth).sum();
    }

    /** Returns what the shop has of the payment, which a chargeback can make negative. */
    int kept() {
        return total - received();
    }

    int owed() {
        return Math.max(0, least - received());
    }

    private int received() {
        return returnedAtStripe.getAsInt() + paidByHand;
    }

    /** Judges a refund that Warren has just made at Stripe. */
    void warrenPaid() {
        NEVER_UNIT_AND_MONEY.require(
                received() <= most, "the customer has got %s back, but people meant %s", received(), most);
        isNamedRefundOpen &= owed() > 0;
    }

    /**
     * @param named the refund that an operator's request named, or null
     * @param paidSince what has gone back for the unit, and what the request did not mean to pay again
     */
    void givenUp(Unit unit, @Nullable Integer named, int paidSince) {
        unit.place = Place.GIVEN_UP;
        if (named == null) {
            covered += unit.worth - unit.unpaid();
            grant(unit.unpaid());
        } else {
            int meant = Math.max(0, named - paidSince);
            withheld += Math.max(0, unit.unpaid() - meant);
            grant(meant);
            uncover(meant);
            covered += named - meant;
        }
    }

    /** The flags are those that an operator's request named. */
    void cancelled(boolean refundShipped, boolean refundWithheld) {
        int delivered =
                goods.at(Place.WITH_CUSTOMER).stream().mapToInt(Unit::unpaid).sum();
        int due = total - (refundShipped ? 0 : delivered) - (refundWithheld ? 0 : withheld);
        least = Math.max(least, due);
        most = Math.max(most, due);
        if (!refundWithheld) {
            // Warren lists what was waived, and an operator may still pay it by name.
            covered = Math.max(covered, withheld);
        }
    }

    /** @param meant the units that the operator had in mind; none for goodwill */
    void refundedByAmount(int amount, List<Unit> meant) {
        prepay(amount, meant);
        grant(amount);
        isNamedRefundOpen = true;
    }

    /** The request does not undo what the Dashboard or the bank takes back at the same time. */
    void refundedInFull() {
        refundedByAmount(total, goods.units);
        if (justTakenBack > 0) {
            takenBack(justTakenBack);
        }
    }

    /** Notes that Warren has got all messages. */
    void allKnown() {
        justTakenBack = 0;
    }

    /** Call this before Stripe has the refund or the chargeback. */
    void takenOutside(int amount, List<Unit> meant) {
        prepay(amount, meant);
        grant(amount);
    }

    /** The Dashboard or the bank pays what the customer is waiting for. Call this before Stripe has it. */
    void settledOutside(int amount) {
        int settled = Math.min(amount, owed());
        grant(amount - settled);
        withheld = Math.max(0, withheld - (amount - settled));
        if (isNamedRefundOpen) {
            most += settled;
        } else {
            covered += settled;
        }
    }

    /** Money without units will not go back after all. It is unknown for which units it was meant. */
    void forgetPrepayments() {
        goods.units.forEach(it -> it.prepaid = 0);
    }

    /** The Dashboard has cancelled a refund, or the bank has reversed a chargeback. */
    void takenBack(int amount) {
        forgetPrepayments();
        justTakenBack += amount;
        if (!goods.isCancelled) {
            least -= amount;
        }
    }

    void retried() {
        released(covered);
    }

    /**
     * An operator has decided to pay a part of what Warren listed as owed.
     *
     * @param lacking how much of it the customer had not got
     */
    void decided(int listed, int lacking, int refund) {
        released(refund);
        covered = Math.max(0, covered - (listed - lacking)) + lacking - refund;
        least -= lacking - refund;
        withheld += lacking - refund;
    }

    /** An operator has told Warren to pay this amount, even if the customer has it already. */
    private void released(int amount) {
        uncover(amount);
        isNamedRefundOpen = true;
    }

    private void uncover(int named) {
        int again = Math.min(named, covered);
        covered -= again;
        most += again;
    }

    int paidByHand() {
        return paidByHand;
    }

    void payByHand(int amount) {
        released(amount);
        paidByHand += amount;
        warrenPaid();
    }

    private void grant(int amount) {
        least = Math.min(total, least + amount);
        most += amount;
    }

    private static void prepay(int amount, List<Unit> meant) {
        meant.forEach(it -> it.prepaid += amount);
    }
}
