package dev.warren.simulation.generated;

import java.time.Duration;
import java.time.Instant;

/** The data of a generated saga, in two releases. The second has added a field. */
sealed interface Order {

    Duration EXTENSION = Duration.ofSeconds(1);

    String key();

    Basket basket();

    String voucher();

    Order with(Basket basket);

    default boolean wantsExtras() {
        return Terms.of(key()).extra() || basket().wasExtended();
    }

    default Instant wakesAt() {
        Terms terms = Terms.of(key());
        return terms.orderedAt().plus(terms.nap()).plus(basket().wasExtended() ? EXTENSION : Duration.ZERO);
    }

    record Old(String key, Basket basket) implements Order {
        @Override
        public String voucher() {
            return null;
        }

        @Override
        public Old with(Basket next) {
            return new Old(key, next);
        }
    }

    record New(String key, Basket basket, String voucher) implements Order {
        @Override
        public New with(Basket next) {
            return new New(key, next, voucher);
        }
    }
}
