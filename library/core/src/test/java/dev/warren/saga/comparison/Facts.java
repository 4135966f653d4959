package dev.warren.saga.comparison;

import java.util.List;
import java.util.Random;

/** The data and events of the generated sagas. */
final class Facts {

    /** @param part grows by one letter in each list, so that a prefix identifies each level of parent and child */
    interface Fact {
        String order();

        String part();
    }

    record Data(String order, String part, String log) implements Fact {
        Data with(Object event) {
            return new Data(order, part, log + " " + event);
        }
    }

    record Collect(String order, String part) implements Fact {}

    record Supply(String order, String part) implements Fact {}

    record Accept(String order, String part) implements Fact {}

    record Reserve(String order, String part) implements Fact {}

    record Release(String order, String part) implements Fact {}

    record Done(String order, String part) implements Fact {}

    record Paid(String order, String part) implements Fact {}

    record Packed(String order, String part) implements Fact {}

    record Refused(String order, String part) implements Fact {}

    record Declined(String order, String part) implements Fact {}

    record Released(String order, String part) implements Fact {}

    record Noted(String order, String part) implements Fact {}

    record Withdrawn(String order, String part) implements Fact {}

    /** A saga can be started by the command at its position, and sends only later ones. */
    static final List<Class<? extends Fact>> COMMANDS =
            List.of(Collect.class, Supply.class, Accept.class, Reserve.class);

    static final List<Class<? extends Fact>> SUCCESSES = List.of(Done.class, Done.class, Paid.class, Packed.class);
    static final List<Class<? extends Fact>> REFUSALS = List.of(Refused.class, Declined.class);

    private Facts() {}

    static Fact of(Class<?> type, String order, String part) {
        try {
            return (Fact)
                    type.getDeclaredConstructor(String.class, String.class).newInstance(order, part);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(e);
        }
    }

    static <T> T any(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
