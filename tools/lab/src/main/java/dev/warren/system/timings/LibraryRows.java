package dev.warren.system.timings;

import dev.warren.system.bench.contest.ContestantProcess;
import dev.warren.system.timings.Row.Stage;
import java.util.List;
import java.util.stream.Stream;

/**
 * The library in plain Java and through both starters. {@code publish} ends with the commit of a row and its event,
 * {@code handle} when a handler has then stored a row, and {@code saga} when the final event of two steps is handled.
 */
final class LibraryRows {

    static final List<Row> ALL = Stream.of("PlainJava", "SpringBoot", "Micronaut")
            .flatMap(program -> Stream.of("publish", "handle", "saga").map(operation -> row(program, operation)))
            .toList();

    private LibraryRows() {}

    private static Row row(String program, String operation) {
        return new Row("Library, %s: %s".formatted(program, operation), Stage.LAST, "100 items", inputs -> {
            ContestantProcess process = inputs.data.shop.library.switchTo(program);
            String command = operation + " " + inputs.bySize(1, StoredData.MANY_ITEMS);
            return () -> {
                LibraryProgram.requireDone(process.ask(command));
                // An operation has no response whose size could be reported.
                return 0;
            };
        });
    }
}
