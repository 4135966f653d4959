package dev.warren.notifications.mail;

import static dev.warren.notifications.Fixtures.ADA;
import static dev.warren.notifications.Fixtures.DELIVERY_ADDRESS;
import static dev.warren.notifications.Fixtures.ORDER;
import static dev.warren.notifications.Fixtures.TOTAL;
import static dev.warren.notifications.Fixtures.goods;
import static dev.warren.notifications.Fixtures.noticeOf;
import static dev.warren.notifications.Fixtures.receipt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.Address;
import dev.warren.events.ExactRate;
import dev.warren.events.OrderEvent;
import dev.warren.events.OrderItem;
import dev.warren.events.OrderLine;
import dev.warren.events.OrderLine.Kind;
import dev.warren.events.TaxRate;
import dev.warren.notifications.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the confirmation of an order shows. */
class ReceiptTest {

    private static final List<OrderLine> LINES = List.of(
            goods("TEA", "Green tea", 3, "EUR 4.00", "0.07").less(Money.parse("EUR 1.30")),
            goods("MUG", null, 1, "EUR 11.90", "0.19"),
            charge(Kind.SHIPPING, null, "EUR 5.95", "0.190"),
            charge(Kind.FEE, "Gift wrap", "EUR 2.00", null));

    private static OrderLine charge(Kind kind, @Nullable String name, String amount, @Nullable String rate) {
        ExactRate exact = rate == null ? null : ExactRate.parse(rate);
        List<Integer> covers = kind == Kind.TAX ? List.of(1) : null;
        return new OrderLine(kind, null, name, 1, Money.parse(amount), null, exact, covers);
    }

    private static MailText render(Object event, @Nullable Address address) {
        return MailTemplates.bundled().render(noticeOf(event), "Ada", address);
    }

    @Test
    void it_has_names_charges_the_tax_of_each_rate_and_the_address() {
        MailText text = render(receipt(null, LINES), DELIVERY_ADDRESS);

        assertThat(text.plain()).isEqualTo("""
                Hello Ada,

                Your order is confirmed, and we have received your payment of EUR 30.55.

                Date: 2025-10-22
                Reference: A-1001
                Order: 019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071
                3 x Green tea: EUR 10.70 (after a discount of EUR 1.30)
                1 x MUG: EUR 11.90
                1 x Shipping: EUR 5.95
                1 x Gift wrap: EUR 2.00
                Total: EUR 30.55
                Includes 7% tax: EUR 0.70 (net EUR 10.00, gross EUR 10.70)
                Includes 19% tax: EUR 2.85 (net EUR 15.00, gross EUR 17.85)

                Delivery address:
                Ada King
                Lindenstraße 5
                10115 Berlin
                Germany

                Thank you.
                Warren
                """);
        assertThat(text.html())
                .contains("A-1001", "3 &times; Green tea", "EUR 2.85 (net EUR 15.00", "Ada King<br>Lindenstraße 5");
    }

    @Test
    void the_sales_tax_of_new_york_is_exact() {
        var lines = List.of(goods("BOOK", null, 1, "USD 100", null), charge(Kind.TAX, null, "USD 8.88", "0.08875"));
        var address = new Address("Ada", "Acme", "1 Main St", "Apt 2", "10001", "New York", "NY", "US", "555 0100");

        assertThat(render(receipt("en-US", lines), address).plain()).contains("""
                1 x BOOK: $100.00
                1 x Tax: $8.88
                Total: $108.88
                Includes 8.875% tax: $8.88 (net $100.00, gross $108.88)

                Delivery address:
                Ada
                Acme
                1 Main St
                Apt 2
                New York NY 10001
                United States
                555 0100
                """);
    }

    @Test
    void only_a_known_rate_shows_a_tax() {
        var ofEarlierRelease = new OrderEvent.OrderConfirmed(ORDER, ADA, TOTAL, List.of(new OrderItem("A", 1, TOTAL)));
        var rated = new OrderEvent.OrderConfirmed(
                ORDER, ADA, TOTAL, List.of(new OrderItem("A", 1, TOTAL, TaxRate.parse("0.10"))));
        var exempt = receipt(null, List.of(goods("A", null, 1, "EUR 5", "0")));
        var unrated = receipt(null, List.of(goods("A", null, 1, "EUR 5", null), charge(Kind.TAX, null, "EUR 1", null)));

        assertThat(render(ofEarlierRelease, null).plain()).endsWith("Total: EUR 42.50\n\nThank you.\nWarren\n");
        assertThat(render(rated, null).plain()).contains("Includes 10% tax: EUR 3.86");
        assertThat(render(exempt, null).plain()).contains("Includes 0% tax: EUR 0.00");
        assertThat(render(unrated, null).plain()).contains("1 x Tax: EUR 1.00").doesNotContain("Includes");
    }

    @Test
    void an_order_without_a_reference_shows_its_id_once() {
        assertThat(render(new OrderEvent.OrderConfirmed(ORDER, ADA, TOTAL), null)
                        .plain())
                .containsOnlyOnce(ORDER.toString())
                .doesNotContain("Reference");
    }

    @Test
    void names_the_reference_and_the_address_stay_text() {
        String markup = "<b>{total}&$1";
        var lines = List.of(goods("A", markup, 1, "EUR 42.50", null));
        var event = new OrderEvent.OrderConfirmed(ORDER, ADA, TOTAL, null, "DE", markup, null, null, lines);

        MailText text = render(event, new Address(markup, null, "Way 1", null, null, "Ulm", null, "DE", null));

        assertThat(text.plain()).contains("Reference: " + markup, "1 x " + markup, "address:\n" + markup);
        assertThat(text.html()).contains("<br>&lt;b&gt;{total}&amp;$1<br>").doesNotContain("<b>");
    }

    @Test
    void a_kind_of_line_of_a_later_release_is_shown_from_the_items() {
        var lines = List.of(goods("A", "Name", 1, "EUR 40", null), charge(Kind.UNRECOGNIZED, null, "EUR 2.50", null));
        var items = List.of(
                new OrderItem("A", 1, Money.parse("EUR 40")), new OrderItem("DEPOSIT", 1, Money.parse("EUR 2.50")));

        assertThat(render(new OrderEvent.OrderConfirmed(ORDER, ADA, TOTAL, items, "DE", null, null, null, lines), null)
                        .plain())
                .contains("1 x A: EUR 40.00\n1 x DEPOSIT: EUR 2.50\n");
    }

    @Test
    void a_template_with_only_sku_and_price_still_adds_up(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("item.txt"), "{sku}={price}");
        Files.writeString(folder.resolve("order-confirmed.txt"), "{items}{total}");
        Files.writeString(folder.resolve("order-confirmed.subject.txt"), "{reference}");
        var templates = new MailTemplates(new MailTemplates.Wording(folder, null, "UTC"));

        assertThat(templates.render(noticeOf(receipt(null, LINES)), "Ada", null).plain())
                .isEqualTo("TEA=EUR 10.70\nMUG=EUR 11.90\nShipping=EUR 5.95\nGift wrap=EUR 2.00\nEUR 30.55\n");
        assertThat(templates.render(Fixtures.CONFIRMATION, "Ada", null).subject())
                .isEqualTo(ORDER.toString());
    }
}
