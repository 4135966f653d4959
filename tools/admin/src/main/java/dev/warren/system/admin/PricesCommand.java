package dev.warren.system.admin;

import dev.warren.local.errors.LocalException;
import dev.warren.orders.prices.PriceChanges.Missing;
import dev.warren.system.prices.NamedColumns;
import dev.warren.system.prices.PriceFile;
import dev.warren.system.prices.ShopPrices;
import dev.warren.system.text.TerminalWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The price list of the running system, as a file for spreadsheets. */
@Command(name = "prices", description = "Import or export the price list.")
public final class PricesCommand extends CommandGroup {
    @Option(
            names = "--zone",
            scope = CommandLine.ScopeType.INHERIT,
            defaultValue = "UTC",
            description = "Time zone of the dates in the file, for example Europe/Berlin (default: ${DEFAULT-VALUE}).")
    private ZoneId zone;

    @Command(
            name = "import",
            description = "Import prices from a CSV or .xlsx file. If the file contains an error, nothing is imported.",
            footer = PricesHelp.IMPORT)
    int load(
            @Mixin SystemOptions which,
            @Parameters(
                            paramLabel = "FILE",
                            description =
                                    "A CSV or .xlsx file with the columns sku and amount, and optionally currency,"
                                            + " from, until, name and tax_rate.")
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
            @Option(names = "--allow-free", description = "Accept new prices of zero, which make an article free.")
                    boolean allowFree,
            @Option(
                            names = "--ignore-column",
                            paramLabel = "HEADING",
                            description =
                                    "Ignore this column, even if it looks like dates, prices or tax rates. Repeatable.")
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
                            names = "--name-column",
                            paramLabel = "HEADING",
                            description = "Read the names of the articles from the column with this heading.")
                    @Nullable
                    String nameColumn,
            @Option(
                            names = "--tax-column",
                            paramLabel = "HEADING",
                            description = "Read the tax rates, as percentages, from the column with this heading.")
                    @Nullable
                    String taxColumn,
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
                    String currency,
            @Option(
                            names = "--encoding",
                            paramLabel = "NAME",
                            defaultValue = "UTF-8",
                            description = "Encoding of a CSV file without a byte order mark, such as windows-1252"
                                    + " (default: ${DEFAULT-VALUE}).")
                    String encoding)
            throws IOException {
        if (keepMissing && removeMissing) {
            throw new LocalException("BAD_OPTION", "choose either --keep-missing or --remove-missing");
        }
        var named = new NamedColumns(skuColumn, amountColumn, nameColumn, taxColumn);
        var contents = new PriceFile(
                        zone,
                        ignored == null ? List.of() : ignored,
                        named,
                        sheet,
                        currency,
                        charset(encoding),
                        err()::println)
                .read(file);
        if (dry) {
            PriceFile.write(contents.prices(), zone, forCsv(spec.commandLine().getOut()));
            return 0;
        }
        Missing missing = keepMissing ? Missing.KEEP : removeMissing ? Missing.REMOVE : Missing.REFUSE;
        prices(which).importFrom(contents, missing, alone, allowFree);
        return 0;
    }

    @Command(name = "export", description = "Print the price list as CSV in UTF-8.", footer = PricesHelp.EXPORT)
    int export(@Mixin SystemOptions which) throws IOException {
        var all = prices(which).all();
        // Without the mark spreadsheets guess another encoding.
        PriceFile.write(all, zone, forCsv(new PrintWriter(System.out, false, StandardCharsets.UTF_8).append('\uFEFF')));
        return 0;
    }

    private static Charset charset(String name) {
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException e) {
            throw new LocalException(
                    "BAD_OPTION",
                    ("--encoding must be the name of an encoding but was \"%s\". What Windows calls ANSI depends on its"
                                    + " language: windows-1252 in Western Europe and America, windows-1250 in Central"
                                    + " Europe, and windows-1251 for Cyrillic.")
                            .formatted(name),
                    e);
        }
    }

    /** CSV has no escapes, so a file must get every character as it is. */
    private static PrintWriter forCsv(PrintWriter out) {
        return Boolean.getBoolean("warren.terminal") ? new TerminalWriter(out) : out;
    }

    private ShopPrices prices(SystemOptions which) {
        return new ShopPrices(which.gateway(), out()::println, err()::println);
    }
}
