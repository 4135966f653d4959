package dev.warren.internal.consume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.support.Participant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DispatchTest {
    private static final Participant SHOP = new Participant("shop", "shop", Set.of());

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # origin | target          | unnamed | local | peers        | result
            EVENT    | ALL_HANDLERS    | true    | -     | -            | handle
            EVENT    | ALL_HANDLERS    | true    | -     | mail         | handle
            EVENT    | ALL_HANDLERS    | true    | pack  | mail         | [pack] NONE
            EVENT    | ALL_HANDLERS    | false   | pack  | -            | [pack] EVENT
            EVENT    | ALL_HANDLERS    | false   | pack  | mail         | [pack, mail] EVENT
            EVENT    | ALL_HANDLERS    | false   | pack  | mail unnamed | peer
            EVENT    | UNNAMED_HANDLER | true    | -     | mail         | handle
            EVENT    | UNNAMED_HANDLER | false   | pack  | mail         | [pack, mail] EVENT
            EVENT    | UNNAMED_HANDLER | false   | pack  | unnamed      | peer
            EVENT    | NAMED_HANDLER   | false   | -     | mail unnamed | handle
            EVENT    | NAMED_HANDLER   | false   | pack  | mail         | [pack] NONE
            FOREIGN  | ALL_HANDLERS    | true    | -     | -            | handle
            FOREIGN  | ALL_HANDLERS    | true    | -     | mail         | [mail] NONE
            FOREIGN  | ALL_HANDLERS    | false   | pack  | mail         | [pack, mail] EVENT
            FOREIGN  | UNNAMED_HANDLER | true    | -     | mail         | handle
            REPLAY   | ALL_HANDLERS    | true    | -     | -            | [] NONE
            REPLAY   | ALL_HANDLERS    | true    | pack  | mail         | [pack, mail] NONE
            REPLAY   | ALL_HANDLERS    | false   | pack  | unnamed      | peer
            REPLAY   | UNNAMED_HANDLER | true    | -     | mail         | [] NONE
            REPLAY   | NAMED_HANDLER   | false   | -     | mail         | [] NONE
            CATCH_UP | ALL_HANDLERS    | true    | pack  | mail         | [pack] NONE
            CATCH_UP | ALL_HANDLERS    | false   | pack  | mail unnamed | [pack] EVENT_AND_DESTINATIONS
            """)
    void each_handler_gets_one_copy(
            Dispatch.Origin origin,
            Dispatch.Target target,
            boolean hasUnnamed,
            String local,
            String peers,
            String expected) {
        String result = switch (Dispatch.decide(origin, target, hasUnnamed, handlers(local), handlers(peers))) {
            case Dispatch.Handle handle -> "handle";
            case Dispatch.LeaveToPeer leave -> "peer";
            case Dispatch.Forward it ->
                it.destinations().stream().map(Destination::queue).toList() + " " + it.entry();
        };

        assertThat(result).isEqualTo(expected);
    }

    private static List<Destination> handlers(String names) {
        return Stream.of(names.split(" "))
                .filter(name -> !name.equals("-"))
                .map(name -> new Destination(new Recipient(SHOP, name.equals("unnamed") ? null : name), name))
                .toList();
    }
}
