package dev.warren.system.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Route;
import dev.warren.system.load.Load;
import dev.warren.system.rig.Rig;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the live page's layout and accessibility on a desktop and a phone, under load and during an outage. */
@OnThePage
@Tag("slow")
class PageQualityIT {

    private static final int CUSTOMERS = 8;

    /** For each customer. Together they place up to 20 orders a second, and the page shows at most six. */
    private static final Duration ORDER_INTERVAL = Duration.ofMillis(400);

    @Test
    void every_view_is_accessible_and_fits_a_desktop_in_the_light_theme_and_a_phone_in_the_dark(Rig system)
            throws Exception {
        String order = new Load(system.edge("order-service")).place();
        try (var visit = Chromium.visit(system.service("order-service"), Chromium.calmDesktop())) {
            var map = visit.page().locator(".map").boundingBox();
            assertThat(map.y + map.height).isLessThan(900);
            assertThat(visit.page().locator(".figure").first())
                    .containsText(Pattern.compile("Placed[1-9][\\d,]* today"));
            checkAllViews(visit, order, "desktop");

            visit.page().setViewportSize(390, 844);
            visit.section("account").locator("button").click();
            assertThat(visit.page().locator("a[href=asyncapi]")).hasAttribute("download", "asyncapi.yaml");
            visit.page().getByLabel("Theme").selectOption("dark");
            assertThat(visit.page().locator("html")).hasCSS("color-scheme", "dark");
            visit.open("#/live");
            assertThat(visit.section("tour").boundingBox().y).isLessThan(844);
            assertThat(visit.page().locator(".map").boundingBox().y).isLessThan(844);
            checkAllViews(visit, order, "phone");
            assertThat(visit.page().locator("header").boundingBox().height).isLessThan(60);
            assertThat(visit.page().locator("#navigation .label").last().boundingBox().width)
                    .isGreaterThan(30);

            visit.page().route("**/orders/" + order, Route::abort);
            visit.sees("Out of date. The shop does not answer.");
            visit.sees("Order confirmed");
            assertThat(visit.complaints()).isEmpty();
        }
    }

    private static void checkAllViews(Visit visit, String order, String device) {
        for (String view : List.of("live", "orders", "waiting", "services", "dead-letters", "orders/" + order)) {
            visit.open("#/" + view);
            visit.isAccessible();
            visit.screenshot(device + "-" + view.replaceFirst("s/.*", ""));
        }
    }

    @Test
    void a_trace_fits_a_phone_however_close_its_end_is_to_the_last_label_of_the_time_axis(Rig system) {
        try (var visit = Chromium.visit(system.service("order-service"), Chromium.calmDesktop())) {
            visit.page().setViewportSize(390, 844);
            for (int millis : List.of(437, 455, 499, 501, 751, 870, 999)) {
                String id = "a".repeat(29) + millis;
                var trace = new Route.FulfillOptions()
                        .setContentType("application/json")
                        .setBody("""
                                {"missing": [], "spans": [{"spanId": "1", "service": "order-service", "name": "POST /orders",
                                 "startedAt": "2026-01-01T00:00:00Z", "micros": %s000}]}""".formatted(millis));
                visit.page().route("**/traces/" + id, route -> route.fulfill(trace));

                visit.open("#/traces/" + id);

                visit.sees("1 span in " + millis + " ms");
                visit.isAccessible();
            }
        }
    }

    @Test
    void with_more_orders_than_it_can_draw_the_map_animates_some_and_counts_all(Rig system) throws Exception {
        // In this time zone it is about noon, so that all orders count for today.
        var noon = new NewContextOptions()
                .setTimezoneId(String.format(
                        Locale.ROOT, "Etc/GMT%+d", LocalTime.now(ZoneOffset.UTC).getHour() - 12));
        long before = system.edge("order-service")
                .read("/page/api/totals?since=0")
                .get("PLACED")
                .asLong();
        try (var visit = Chromium.visit(system.service("order-service"), noon)) {
            visit.sees("connection", "Connected");
            try (var orders = new Load(system.edge("order-service")).stream(CUSTOMERS, ORDER_INTERVAL)) {
                visit.sees(Pattern.compile("The dots show 1 order in \\d+"));
                visit.sees("events", Pattern.compile("the events of 1 order in \\d+"));
                assertThat(visit.page().locator("#dots circle").first()).isAttached();
                int accepted = orders.stop().size();
                visit.button("Pause animation").click();

                assertThat(visit.stage("PLACED"))
                        .containsText(String.format(Locale.US, "Placed %,d ", before + accepted));
            }
            assertThat(visit.complaints()).isEmpty();
        }
    }
}
