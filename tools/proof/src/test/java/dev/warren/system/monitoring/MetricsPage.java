package dev.warren.system.monitoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The tables of the two pages that list the metrics. */
final class MetricsPage {

    static final Path LIBRARY = Path.of("../../docs/reference/library-metrics.md");
    static final Path SHOP = Path.of("../../docs/reference/metrics.md");

    private static final Pattern ONLY_AT = Pattern.compile("(?m)^\\| ([a-z][a-z, -]*) \\| (`warren_.*) \\|$");
    private static final Pattern NAME = Pattern.compile("`(\\w+)`( †)?");

    /** @param always whether it is there before there is anything to tell */
    private record Row(String metric, boolean always, Set<String> labels, String at) {

        boolean isAt(String service) {
            return at.equals("all") || Arrays.asList(at.split(", ")).contains(service);
        }
    }

    private final List<Row> rows;

    private MetricsPage(List<Row> rows) {
        this.rows = rows;
    }

    static MetricsPage read() throws IOException {
        var rows = new ArrayList<>(read(LIBRARY).rows);
        rows.addAll(read(SHOP).rows);
        return new MetricsPage(rows);
    }

    static MetricsPage read(Path page) throws IOException {
        String shop = Files.readString(SHOP);
        var rows = new ArrayList<Row>();
        for (String line : Files.readAllLines(page)) {
            String[] cells = line.split(" *\\| *", -1);
            if (line.startsWith("| `")) {
                var name = NAME.matcher(cells[1]);
                if (!name.matches()) {
                    throw new IllegalStateException(page + " has a row without a metric: " + line);
                }
                var labels = NAME.matcher(cells[2])
                        .results()
                        .map(label -> label.group(1))
                        .collect(Collectors.toSet());
                String at = page.equals(SHOP) ? cells[4] : servicesOf(name.group(1), shop);
                rows.add(new Row(name.group(1), name.group(2) == null, labels, at));
            }
        }
        return new MetricsPage(rows);
    }

    /** All services have a metric of the library, unless the shop's page names it by its name or with a wildcard. */
    private static String servicesOf(String metric, String shopPage) {
        return ONLY_AT.matcher(shopPage)
                .results()
                .filter(row -> metric.matches(
                        row.group(2).replace("`", "").replace("*", ".*").replace(", ", "|")))
                .map(row -> row.group(1))
                .findFirst()
                .orElse("all");
    }

    /** Every metric that it names. */
    Set<String> all() {
        return names(rows);
    }

    /** Those that a service must tell from its start. */
    Set<String> requiredOf(String service) {
        return names(
                rows.stream().filter(row -> row.always() && row.isAt(service)).toList());
    }

    /** Those that a service may tell. */
    Set<String> allowedTo(String service) {
        return names(rows.stream().filter(row -> row.isAt(service)).toList());
    }

    Set<String> labelsOf(String metric) {
        return rows.stream()
                .filter(row -> row.metric().equals(metric))
                .findFirst()
                .orElseThrow()
                .labels();
    }

    private static Set<String> names(List<Row> rows) {
        return rows.stream().map(Row::metric).collect(Collectors.toCollection(TreeSet::new));
    }
}
