package dev.warren.system.chaos;

import static java.util.stream.Collectors.collectingAndThen;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import dev.warren.system.check.Ledger.Entry;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * The comparison of the shop's ledger, as its sales export shows it, with the payment provider's, in minor units. A
 * movement and its reversal cancel each other, and a repayment is not in the provider's ledger.
 *
 * @param movements how many movements of each type the export has
 */
record ExportCheck(Map<String, Integer> movements, List<String> differences) {

    static final String ALL_TIME = "/payments/export?from=2000-01-01&to=9999-12-31";
    static final ExportCheck NONE = new ExportCheck(Map.of(), List.of());

    /** @param csv the response to {@link #ALL_TIME} */
    static ExportCheck of(String csv, List<Entry> ledger) throws IOException {
        List<CSVRecord> lines = CSVParser.parse(
                        csv, CSVFormat.RFC4180.builder().setHeader().get())
                .getRecords();
        var differences = new ArrayList<String>();
        compareWithLedger(
                lines.stream().filter(it -> !it.get("type").equals("repayment")).toList(), ledger, differences);
        lines.stream()
                .collect(groupingBy(it -> it.get("order_id")))
                .forEach((order, ofOrder) -> checkTax(order, ofOrder, differences));
        Map<String, Integer> movements = lines.stream()
                .collect(groupingBy(
                        it -> it.get("type"),
                        TreeMap::new,
                        mapping(it -> it.get("provider_reference"), collectingAndThen(toSet(), Set::size))));
        return new ExportCheck(movements, differences);
    }

    private static void compareWithLedger(List<CSVRecord> lines, List<Entry> ledger, List<String> differences) {
        var excess = new LinkedHashMap<String, Long>();
        for (CSVRecord it : lines) {
            String movement = name(it.get("provider_reference"), it.get("order_id"), it.get("currency"));
            excess.merge(movement, minor(it, "gross"), Long::sum);
        }
        for (Entry it : ledger) {
            String movement = name(
                    String.valueOf(it.reference()),
                    String.valueOf(it.orderId()),
                    it.amount().currency());
            excess.merge(movement, -it.amount().minor(), Long::sum);
        }
        excess.forEach((movement, minor) -> {
            if (minor != 0) {
                differences.add("The export differs from the provider's ledger by %s minor units for %s"
                        .formatted(minor, movement));
            }
        });
    }

    private static void checkTax(String order, List<CSVRecord> lines, List<String> differences) {
        List<CSVRecord> taxed =
                lines.stream().filter(it -> !it.get("tax").isEmpty()).toList();
        if (taxed.stream().anyMatch(it -> minor(it, "net") + minor(it, "tax") != minor(it, "gross"))) {
            differences.add("The export's net and tax do not add up to the gross for order " + order);
        }
        if (sum(lines, "gross") <= 0 && sum(taxed, "tax") != 0) {
            differences.add("The export keeps tax for order %s, whose whole payment has gone back".formatted(order));
        }
    }

    private static String name(String reference, String order, String currency) {
        return "%s of order %s in %s".formatted(reference, order, currency);
    }

    private static long sum(List<CSVRecord> lines, String column) {
        return lines.stream().mapToLong(it -> minor(it, column)).sum();
    }

    private static long minor(CSVRecord line, String column) {
        int decimals = Currency.getInstance(line.get("currency")).getDefaultFractionDigits();
        return new BigDecimal(line.get(column)).movePointRight(decimals).longValueExact();
    }

    @Override
    public String toString() {
        return "export: %s, differences from the provider's ledger %s".formatted(movements, differences.size());
    }
}
