package dev.warren.system.commands;

import static dev.warren.system.launcher.Asking.done;
import static dev.warren.system.launcher.Asking.parameter;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.warren.events.ContractModule;
import dev.warren.local.LocalException;
import dev.warren.orders.prices.Price;
import dev.warren.system.load.Edge;
import dev.warren.system.prices.NamedColumns;
import dev.warren.system.prices.PriceFile;
import dev.warren.system.prices.PriceImport;
import dev.warren.system.prices.PriceImport.Change;
import dev.warren.system.prices.PriceImport.Missing;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The price list of the running system, as a file for spreadsheets. */
@Command(name = "prices", description = "Import or export the price list.", subcommands = HelpCommand.class)
public final class PricesCommand extends WritingCommand {
    /** So many of the longest prices fit into a request. */
    private static final int AT_ONCE = 60;

    private static final ObjectMapper JSON = JsonMapper.builder()
            .addModule(ContractModule.forEvents())
            .defaultPropertyInclusion(JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, null))
            .build();

    @Option(
            names = "--zone",
            scope = CommandLine.ScopeType.INHERIT,
            defaultValue = "UTC",
            description = "Time zone of the dates in the file, for example Europe/Berlin (default: ${DEFAULT-VALUE}).")
    private ZoneId zone;

    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "Missing subcommand: import or export");
    }

    @Command(
            name = "import",
            description = "Import prices from a CSV or .xlsx file. If the file contains an error, nothing is imported.")
    int load(
            @Mixin Which which,
            @Parameters(
                            paramLabel = "FILE",
                            description =
                                    "A CSV or .xlsx file with the columns sku and amount, and optionally currency,"
                                            + " from and until.")
                    Path file,
            @Option(names = "--dry-run", description = "Print the parsed prices without importing them.") boolean dry,
            @Option(names = "--remove-others", description = "Remove the prices of all SKUs that are not in the file.")
                    boolean alone,
            @Option(
                            names = "--keep-missing",
                            description = "Keep an article's prices in the currencies and periods that the file lacks.")
                    boolean keepMissing,
            @Option(
                            names = "--remove-missing",
                            description =
                                    "Remove an article's prices in the currencies and periods that the file lacks.")
                    boolean removeMissing,
            @Option(
                            names = "--ignore-column",
                            paramLabel = "HEADING",
                            description = "Ignore this column, even if it looks like dates or prices. Repeatable.")
                    @Nullable
                    List<String> ignored,
            @Option(
                            names = "--sku-column",
                            paramLabel = "HEADING",
                            description = "Read the SKUs from the column with this heading.")
                    @Nullable
                    String skuColumn,
            @Option(
                            names = "--amount-column",
                            paramLabel = "HEADING",
                            description = "Read the amounts from the column with this heading.")
                    @Nullable
                    String amountColumn,
            @Option(
                            names = "--sheet",
                            paramLabel = "NAME",
                            description = "Read this sheet of a workbook that has several with prices.")
                    @Nullable
                    String sheet,
            @Option(
                            names = "--currency",
                            paramLabel = "CODE",
                            description = "Currency of the amounts that have none, or an ambiguous sign such as $.")
                    @Nullable
                    String currency)
            throws IOException {
        if (keepMissing && removeMissing) {
            throw new LocalException("BAD_OPTION", "choose either --keep-missing or --remove-missing");
        }
        var named = new NamedColumns(skuColumn, amountColumn);
        var contents = new PriceFile(
                        zone, ignored == null ? List.of() : ignored, named, sheet, currency, err()::println)
                .contents(file);
        List<Price> prices = contents.prices();
        if (dry) {
            new PriceFile(zone).write(prices, out());
            return 0;
        }
        Edge door = which.door();
        List<Price> listed = all(door);
        Missing missing = keepMissing ? Missing.KEEP : removeMissing ? Missing.REMOVE : Missing.REFUSE;
        apply(PriceImport.changes(listed, prices, missing, Instant.now()), door);
        var articles = PriceImport.bySku(prices);
        var before = PriceImport.bySku(listed);
        var others =
                before.keySet().stream().filter(it -> !articles.containsKey(it)).toList();
        // A SKU in a row or sheet that was passed over may still be for sale.
        var doubtful = others.stream()
                .filter(it -> alone && contents.passedOver().contains(it))
                .toList();
        doubtful.forEach(
                it -> err().printf("Kept the prices of %s, which is in a row or sheet that was not imported.%n", it));
        others = others.stream().filter(it -> !doubtful.contains(it)).toList();
        if (alone) {
            for (String sku : others) {
                done(() -> door.delete("/prices?" + parameter("sku", Optional.of(sku))));
                report(new Change(before.getOrDefault(sku, List.of()), List.of()));
            }
        }
        out().printf(
                        "Prices imported: %s. SKUs in the file: %s. Other SKUs %s: %s.%n",
                        prices.size(), articles.size(), alone ? "removed" : "kept", others.size());
        return 0;
    }

    /** All prices of an article go into one request, because a request replaces them. */
    private void apply(List<Change> changes, Edge door) {
        var lot = new ArrayList<Change>();
        int size = 0;
        for (Change change : changes) {
            if (size + change.after().size() > AT_ONCE) {
                send(lot, door);
                size = 0;
            }
            lot.add(change);
            size += change.after().size();
        }
        send(lot, door);
    }

    private void send(List<Change> lot, Edge door) {
        List<Price> prices = lot.stream().flatMap(it -> it.after().stream()).toList();
        done(() -> door.post("/prices", JSON.valueToTree(Map.of("prices", prices))));
        lot.forEach(this::report);
        lot.clear();
    }

    private void report(Change change) {
        change.lines().forEach(out()::println);
    }

    @Command(name = "export", description = "Print the price list as CSV in UTF-8.")
    int export(@Mixin Which which) throws IOException {
        var all = all(which.door());
        // Without the mark spreadsheets guess another encoding.
        new PriceFile(zone).write(all, new PrintWriter(System.out, false, StandardCharsets.UTF_8).append('\uFEFF'));
        return 0;
    }

    private static List<Price> all(Edge door) {
        var all = new ArrayList<Price>();
        Optional<String> cursor = Optional.empty();
        do {
            String path = "/prices?limit=200" + parameter("cursor", cursor);
            JsonNode page = done(() -> door.get(path));
            all.addAll(List.of(JSON.convertValue(page.get("items"), Price[].class)));
            cursor = Optional.ofNullable(page.get("nextCursor").textValue());
        } while (cursor.isPresent());
        return all;
    }
}
