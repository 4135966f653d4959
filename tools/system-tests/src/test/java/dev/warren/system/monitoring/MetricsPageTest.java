package dev.warren.system.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.documents.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the page with the source, which also has the metrics that no service of the shop reports. */
@Tag("slow")
class MetricsPageTest {

    private static final Pattern METER = Pattern.compile(
            "(?s)(?:(\\w+)\\.builder\\(|counter\\(\\s*registry,)\\s*\"(warren\\.[a-z.]+)\"(.*?)(?:\\.register\\(|;\\n)");
    private static final Pattern LABEL = Pattern.compile("\"(\\w+)\",");

    @Test
    void each_section_lists_the_metrics_of_its_modules_with_their_labels() throws IOException {
        var ofLibrary = new TreeSet<String>();
        var ofShop = new TreeSet<String>();
        for (Path file : Sources.ofProduct()) {
            var metrics = file.startsWith("../../library/core") ? ofLibrary : ofShop;
            METER.matcher(Files.readString(file))
                    .results()
                    .forEach(meter -> metrics.add(prometheusName(meter) + labels(meter)));
        }

        assertThat(listedIn(MetricsPage.LIBRARY)).containsExactlyInAnyOrderElementsOf(ofLibrary);
        assertThat(listedIn(MetricsPage.SHOP)).containsExactlyInAnyOrderElementsOf(ofShop);
    }

    @Test
    void a_library_metric_belongs_to_every_service_unless_the_shops_section_names_some() throws IOException {
        var page = MetricsPage.read();

        assertThat(page.requiredOf("payment-service"))
                .contains("warren_outbox_pending", "warren_effects_pending", "warren_payments_stuck");
        assertThat(page.allowedTo("user-service")).doesNotContain("warren_effects_pending", "warren_sagas_parked");
    }

    private static Set<String> listedIn(String section) throws IOException {
        var page = MetricsPage.read(section);
        return page.all().stream()
                .map(metric -> metric + new TreeSet<>(page.labelsOf(metric)))
                .collect(Collectors.toSet());
    }

    private static String prometheusName(MatchResult meter) {
        String name = meter.group(2).replace('.', '_');
        String kind = meter.group(1);
        if (kind == null || kind.endsWith("Counter")) {
            return name + "_total";
        }
        return kind.equals("Timer") || meter.group(3).contains("baseUnit(\"seconds\")") ? name + "_seconds" : name;
    }

    private static Set<String> labels(MatchResult meter) {
        return LABEL.matcher(meter.group(3))
                .results()
                .map(it -> it.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
