package dev.warren.system.people;

import static dev.warren.system.people.Rule.NEVER_UNIT_AND_MONEY;
import static dev.warren.system.people.Rule.ONE_PARCEL_FOR_EACH_SHIPMENT;
import static dev.warren.system.people.Rule.PARCEL_GOES_TO_THE_LAST_ADDRESS;
import static java.util.Comparator.comparingInt;

import dev.warren.events.OrderLine;
import dev.warren.system.people.Unit.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Where the units really are. It follows what people do after a 202, and never reads Warren's records. */
final class Goods {

    final List<Unit> units = new ArrayList<>();

    /** How many units of each line have left. */
    final Map<Integer, Integer> sent = new TreeMap<>();

    int address;
    boolean isCancelled;

    /** Whether a request without a body and a key has delivered the order. */
    boolean isPickedUp;

    Goods(List<OrderLine> lines) {
        for (int i = 0; i < lines.size(); i++) {
            OrderLine line = lines.get(i);
            for (int count = 0; count < line.quantity(); count++) {
                units.add(new Unit(i + 1, line.kind() == OrderLine.Kind.GOODS, Euros.of(line.unitPrice())));
            }
        }
    }

    List<Unit> at(Place place) {
        return units.stream().filter(it -> it.place == place).toList();
    }

    List<Unit> toShip() {
        return at(Place.OPEN).stream().filter(it -> it.isGoods).toList();
    }

    /** Units of a line are alike, so a return takes the one whose money has gone back. */
    Optional<Unit> toGiveUp(int line, Place place) {
        return at(place).stream().filter(it -> it.line == line).min(comparingInt(Unit::unpaid));
    }

    /** Returns whether the money for all that remains to be shipped has gone back. */
    boolean isRestPrepaid() {
        return toShip().stream().allMatch(it -> it.unpaid() == 0)
                && toShip().stream().anyMatch(it -> it.worth > 0);
    }

    /** @param parcel the quantities by line */
    void handOver(Map<Integer, Integer> parcel, int label) {
        NEVER_UNIT_AND_MONEY.require(!isCancelled, "a parcel left for a cancelled order");
        parcel.forEach((line, quantity) -> {
            for (int count = 0; count < quantity; count++) {
                handOver(line);
            }
        });
        PARCEL_GOES_TO_THE_LAST_ADDRESS.require(
                label == address, "the parcel went to address %s instead of %s", label, address);
    }

    private void handOver(int line) {
        Optional<Unit> unit = toShip().stream().filter(it -> it.line == line).max(comparingInt(Unit::unpaid));
        NEVER_UNIT_AND_MONEY.require(
                unit.isPresent() || toGiveUp(line, Place.GIVEN_UP).isEmpty(),
                "a unit of line %s left that was already refunded",
                line);
        ONE_PARCEL_FOR_EACH_SHIPMENT.require(unit.isPresent(), "a unit of line %s left twice", line);
        unit.orElseThrow().place = Place.WITH_CUSTOMER;
        sent.merge(line, 1, Integer::sum);
    }
}
