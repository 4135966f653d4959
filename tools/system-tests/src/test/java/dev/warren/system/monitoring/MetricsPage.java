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

/** The tables of the page that lists the metrics. */
final class MetricsPage {

    static final String LIBRARY = "Metrics of the library";
    static final String SHOP = "Metrics of the shop";

    private static final Path PAGE = Path.of("../../docs/reference/metrics.md");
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

    static MetricsPage read(String heading) throws IOException {
        String shop = section(SHOP);
        var rows = new ArrayList<Row>();
        for (String line : section(heading).lines().toList()) {
            String[] cells = line.split(" *\\| *", -1);
            if (line.startsWith("| `warren_")) {
                var name = NAME.matcher(cells[1]);
                if (!name.matches()) {
                    throw new IllegalStateException(heading + " has a row without a metric: " + line);
                }
                var labels = NAME.matcher(cells[2])
                        .results()
                        .map(label -> label.group(1))
                        .collect(Collectors.toSet());
                String at = heading.equals(SHOP) ? cells[4] : servicesOf(name.group(1), shop);
                rows.add(new Row(name.group(1), name.group(2) == null, labels, at));
            }
        }
        return new MetricsPage(rows);
    }

    private static String section(String heading) throws IOException {
        return Arrays.stream(Files.readString(PAGE).split("(?m)^## ", -1))
                .filter(it -> it.startsWith(heading + "\n"))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(PAGE + " has no section " + heading));
    }

    /** All services have a metric of the library, unless the shop's section names it by its name or with a wildcard. */
    private static String servicesOf(String metric, String shopSection) {
        return ONLY_AT.matcher(shopSection)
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
