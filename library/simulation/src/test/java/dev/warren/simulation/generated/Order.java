package dev.warren.simulation.generated;

import java.util.List;
import java.util.stream.Stream;

/** The data of a generated saga, in two releases. The second has added a field. */
sealed interface Order {

    String key();

    /** Whether the conditional steps run. */
    boolean extra();

    List<String> receipts();

    String voucher();

    Order with(String receipt);

    record Old(String key, boolean extra, List<String> receipts) implements Order {
        @Override
        public String voucher() {
            return null;
        }

        @Override
        public Old with(String receipt) {
            return new Old(
                    key,
                    extra,
                    Stream.concat(receipts.stream(), Stream.of(receipt)).toList());
        }
    }

    record New(String key, boolean extra, List<String> receipts, String voucher) implements Order {
        @Override
        public New with(String receipt) {
            return new New(
                    key,
                    extra,
                    Stream.concat(receipts.stream(), Stream.of(receipt)).toList(),
                    voucher);
        }
    }
}
