package dev.warren.system.people;

import dev.warren.system.people.Shop.Role;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * All that people can do, and how often they try it. To add a command of an order or a payment, give it a method in
 * {@link Shop} and a row here, whose {@link Request} tells {@link Goods} and {@link Debt} what a 202 means to its
 * sender.
 */
enum Move {
    CUSTOMER_CANCELS(1, (world, random) -> Desk.cancel(world, random, Role.CUSTOMER)),
    CUSTOMER_CHANGES_ADDRESS(2, (world, random) -> Desk.changeAddress(world, random, Role.CUSTOMER)),
    SUPPORT_CANCELS(2, (world, random) -> Desk.cancel(world, random, Role.SUPPORT)),
    SUPPORT_CHANGES_ADDRESS(1, (world, random) -> Desk.changeAddress(world, random, Role.SUPPORT)),
    SUPPORT_TAKES_UNITS_BACK(4, (world, random) -> Desk.takeBack(world, random, Role.SUPPORT)),
    PACKER_SHIPS_A_PART(8, Packers::shipPart),
    PACKER_SHIPS_THE_REST(5, Packers::shipRest),
    PACKER_FULFILLS(3, Packers::fulfill),
    PACKER_CORRECTS_TRACKING(1, Packers::correct),
    OPERATOR_SHIPS_DESPITE_A_HOLD(2, Packers::shipDespiteHold),
    OPERATOR_CANCELS(3, (world, random) -> Desk.cancel(world, random, Role.OPERATOR)),
    OPERATOR_TAKES_UNITS_BACK(12, (world, random) -> Desk.takeBack(world, random, Role.OPERATOR)),
    OPERATOR_REFUNDS_AN_AMOUNT(5, Operator::refund),
    OPERATOR_REFUNDS_THE_REST(1, Operator::refundRest),
    OPERATOR_WORKS_THE_LIST(8, Operator::workTheList),
    DASHBOARD_REFUNDS(5, Outsiders::refundInDashboard),
    DASHBOARD_CANCELS_A_REFUND(1, Outsiders::cancelInDashboard),
    BANK_SETTLES_A_REFUND(2, Outsiders::settleRefund),
    BANK_FAILS_A_REFUND(5, Outsiders::failRefund),
    BANK_OPENS_A_DISPUTE(2, Outsiders::openDispute),
    BANK_DECIDES_A_DISPUTE(6, Outsiders::decideDispute),
    ACCOUNTANT_CLOSES_A_PERIOD(4, Accountant::closePeriod);

    interface Person {
        /** Reads what this person can see now, and returns their request, or null if they see nothing to do. */
        @Nullable
        Request decide(World world, RandomGenerator random);
    }

    private static final List<Move> WEIGHTED = Arrays.stream(values())
            .flatMap(it -> Collections.nCopies(it.weight, it).stream())
            .toList();

    final Person person;
    private final int weight;

    Move(int weight, Person person) {
        this.weight = weight;
        this.person = person;
    }

    static Move any(RandomGenerator random) {
        return Dice.pick(random, WEIGHTED);
    }
}
