package dev.warren.simulation.generated;

import java.util.List;
import java.util.stream.Stream;

/**
 * What an instance has learned, in the order in which it did.
 *
 * @param updates the values of the updates
 * @param receipts the results of the steps, and marks for iterations and timeouts
 */
record Basket(List<String> updates, List<String> receipts) {

    static final Basket EMPTY = new Basket(List.of(), List.of());
    static final String EXTENDED = "Extended";

    static String receipt(String saga, String request) {
        return saga + "/" + request;
    }

    static String timeout(String request) {
        return request + " timed out";
    }

    Basket withUpdate(String update) {
        return new Basket(Stream.concat(updates.stream(), Stream.of(update)).toList(), receipts);
    }

    Basket withReceipt(String receipt) {
        return new Basket(
                updates, Stream.concat(receipts.stream(), Stream.of(receipt)).toList());
    }

    boolean wasExtended() {
        return updates.contains(EXTENDED);
    }

    List<String> items() {
        return wasExtended() ? List.of("1", "2", "3") : List.of("1", "2");
    }
}
