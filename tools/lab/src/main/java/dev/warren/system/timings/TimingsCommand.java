package dev.warren.system.timings;

import dev.warren.internal.connections.Failures;
import dev.warren.local.errors.LocalException;
import dev.warren.system.admin.WritingCommand;
import dev.warren.system.launcher.Home;
import dev.warren.system.timings.Results.Cell;
import dev.warren.system.timings.Row.Stage;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Times every interface of an isolated shop and of the library. */
@Command(
        name = "timings",
        description = "Time each HTTP route, command and feed of an isolated shop, the live page and the library, with"
                + " small and large inputs. Reads are timed again with ten times the stored data.",
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:Every call had the expected outcome.",
            "1:A call failed (it is listed after the table), or the shop could not be prepared."
        })
public final class TimingsCommand extends WritingCommand {

    @Option(
            names = "--orders",
            defaultValue = "4000",
            description = "Number of stored orders before they grow tenfold. One in twenty is really placed, and so"
                    + " has events in the journal (default: ${DEFAULT-VALUE}).")
    private int orders;

    @Option(
            names = "--only",
            paramLabel = "REGEX",
            defaultValue = "",
            description = "Time only the rows whose name contains a match, such as /payments or '^warren'.")
    private Pattern only;

    private final Results results = new Results();
    private final Instant start = Instant.now();

    static Stream<Row> rows() {
        return Stream.of(RouteRows.ALL, FeedRows.ALL, CommandRows.ALL, LibraryRows.ALL)
                .flatMap(List::stream);
    }

    @Override
    public Integer call() throws IOException, InterruptedException, SQLException, TimeoutException {
        atLeast(2000, "--orders", orders);
        List<Row> rows = rows().filter(row -> only.matcher(row.name()).find()).toList();
        if (rows.isEmpty()) {
            throw new LocalException(
                    "BAD_OPTION", "--only must match a row, such as /payments, but was %s".formatted(only));
        }
        progress("starting an isolated shop");
        try (var shop = new IsolatedShop(Home.here())) {
            shop.start();
            measure(shop, rows);
        }
        results.lines(rows).forEach(out()::println);
        progress("finished");
        return results.isComplete() ? 0 : 1;
    }

    private void measure(IsolatedShop shop, List<Row> rows)
            throws IOException, InterruptedException, SQLException, TimeoutException {
        progress("storing %s orders".formatted(orders));
        var data = new StoredData(shop);
        data.placeOrders(orders);
        time(data, rows, Stage.CONSISTENT, false);
        data.copyOrders(orders);
        // Cold services would make the first timings slower, and so hide a growth. The next pass replaces this one.
        time(data, rows.stream().filter(row -> !CommandRows.ALL.contains(row)).toList(), Stage.READ, false);
        time(data, rows, Stage.READ, false);
        progress("storing %s orders".formatted(10 * orders));
        data.placeOrders(10 * orders);
        data.copyOrders(10 * orders);
        time(data, rows, Stage.READ, true);
        time(data, rows, Stage.LAST, false);
    }

    private void time(StoredData data, List<Row> rows, Stage stage, boolean again) throws InterruptedException {
        List<Row> due = rows.stream().filter(row -> row.stage() == stage).toList();
        progress("timing %s rows".formatted(due.size()));
        for (Row row : due) {
            for (boolean large : row.largeInput() == null ? List.of(false) : List.of(false, true)) {
                var cell = new Cell(row, large, again);
                try {
                    results.add(cell, Timing.of(() -> row.probe().prepare(new Inputs(data, large))));
                } catch (InterruptedException e) {
                    throw e;
                } catch (Exception e) {
                    results.fail(cell, Failures.describe(e));
                }
            }
        }
    }

    private void progress(String step) {
        err().printf("%s s: %s%n", Duration.between(start, Instant.now()).toSeconds(), step)
                .flush();
    }
}
