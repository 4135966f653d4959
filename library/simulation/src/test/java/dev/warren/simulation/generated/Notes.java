package dev.warren.simulation.generated;

/** The events that the sagas consume. Only the copies of a {@link Family} are sent. */
final class Notes {

    record Done0(String key, String value) implements Note {}

    record Done1(String key, String value) implements Note {}

    record Done2(String key, String value) implements Note {}

    record Done3(String key, String value) implements Note {}

    record Refused0(String key, String value) implements Note {}

    record Refused1(String key, String value) implements Note {}

    record Refused2(String key, String value) implements Note {}

    record Refused3(String key, String value) implements Note {}

    record Undone0(String key, String value) implements Note {}

    record Undone1(String key, String value) implements Note {}

    record Undone2(String key, String value) implements Note {}

    record Undone3(String key, String value) implements Note {}

    /** Arrives for most keys, without a request. */
    record Arrived(String key, String value) implements Note {}

    /** Arrives for every key. */
    record Certain(String key, String value) implements Note {}

    record Begun(String key, String value) implements Note {}

    record Cancelled(String key, String value) implements Note {}

    record Repriced(String key, String value) implements Note {}

    /** The ordered update. */
    record Revised(String key, String value) implements Note {}

    /** The update that is limited to some steps. */
    record Bid(String key, String value) implements Note {}

    /** The class of a bid in the last release. */
    record RenamedBid(String key, String value) implements Note {}

    /** Both starts and updates. */
    record Offered(String key, String value) implements Note {}

    record Extended(String key, String value) implements Note {}

    private Notes() {}
}
