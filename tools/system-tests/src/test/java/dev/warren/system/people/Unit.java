package dev.warren.system.people;

/** One physical unit of the order, or its shipping charge. Amounts are whole euros. */
final class Unit {

    enum Place {
        OPEN,
        WITH_CUSTOMER,
        /** It was cancelled or has come back, so the customer is due its money. */
        GIVEN_UP
    }

    final int line;
    final boolean isGoods;
    final int worth;

    Place place = Place.OPEN;

    /** The money that somebody meant for this unit, without telling Warren the unit. */
    int prepaid;

    Unit(int line, boolean isGoods, int worth) {
        this.line = line;
        this.isGoods = isGoods;
        this.worth = worth;
    }

    int unpaid() {
        return Math.max(0, worth - prepaid);
    }

    @Override
    public String toString() {
        return isGoods ? "a unit of line " + line : "the shipping";
    }
}
