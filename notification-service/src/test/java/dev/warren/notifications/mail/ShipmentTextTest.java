package dev.warren.notifications.mail;

import static dev.warren.notifications.Fixtures.DELIVERY_ADDRESS;
import static dev.warren.notifications.Fixtures.TRACKING;
import static dev.warren.notifications.Fixtures.corrected;
import static dev.warren.notifications.Fixtures.noticeOf;
import static dev.warren.notifications.Fixtures.shipped;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.Tracking;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShipmentTextTest {

    private static MailText render(Object event) {
        return MailTemplates.bundled().render(noticeOf(event), "Ada", DELIVERY_ADDRESS);
    }

    @Test
    void it_has_the_shipped_units_the_tracking_and_the_address() {
        assertThat(render(shipped(TRACKING)).plain()).isEqualTo("""
                Hello Ada,

                We have shipped the following items of your order.

                Reference: A-1001
                Order: 019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071
                2 x Green tea
                1 x MUG

                Carrier: DHL
                Tracking number: 0034
                Track the shipment: https://carrier.example/track?id=0034&lang=en

                Delivery address:
                Ada King
                Lindenstraße 5
                10115 Berlin
                Germany

                Thank you.
                Warren
                """);
    }

    @Test
    void what_the_tracking_lacks_has_no_line() {
        MailText onlyNumber = render(shipped(new Tracking(null, "0034", null)));

        assertThat(List.of(onlyNumber.plain(), onlyNumber.html()))
                .allSatisfy(it -> assertThat(it).contains("Tracking number").doesNotContain("Carrier", "Track the"));
        assertThat(render(shipped(Tracking.NONE)).plain()).contains("1 x MUG\n\nDelivery address:");
    }

    @Test
    void the_tracking_stays_text() {
        var tracking = new Tracking("<b>DHL", "{url}", "https://carrier.example/?a='x'&b=1");

        assertThat(render(shipped(tracking)).html())
                .contains("&lt;b&gt;DHL", ">{url}<", "href=\"https://carrier.example/?a=&#39;x&#39;&amp;b=1\"");
    }

    @Test
    void a_correction_is_not_announced_as_another_shipment() {
        assertThat(render(corrected(new Tracking("UPS", "1Z", null))).plain())
                .contains("We have corrected the tracking details", "2 x Green tea", "Tracking number: 1Z")
                .doesNotContain("We have shipped");
    }
}
