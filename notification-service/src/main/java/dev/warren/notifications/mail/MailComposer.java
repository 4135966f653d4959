package dev.warren.notifications.mail;

import static dev.warren.notifications.mail.UserText.isolated;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.joining;

import dev.warren.events.Address;
import dev.warren.events.CancellationReason;
import dev.warren.events.ExactRate;
import dev.warren.events.OrderLine;
import dev.warren.events.OrderLines;
import dev.warren.events.ShippedUnits;
import dev.warren.events.TaxAmount;
import dev.warren.events.Tracking;
import dev.warren.notifications.domain.Details.Shipment;
import dev.warren.notifications.domain.Notice;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Fills the templates for one email. It holds personal data, so it is not a record. */
final class MailComposer {

    private final Translation templates;
    private final LocalFormats formats;
    private final Notice notice;
    private final @Nullable Address address;
    private final @Nullable Shipment shipment;
    private final List<OrderLine> lines;
    private final List<TaxAmount> taxes;

    /** The values that every phrase may use. */
    private final Map<String, String> facts;

    MailComposer(Translation templates, LocalFormats formats, Notice notice, String name, @Nullable Address address) {
        this.templates = templates;
        this.formats = formats;
        this.notice = notice;
        this.address = address;
        this.shipment = notice.details().shipment();
        this.lines = notice.lines();
        this.taxes = lines.isEmpty() ? List.of() : OrderLines.taxes(lines);
        String order = notice.orderId().toString();
        this.facts = Map.of(
                "name", isolated(name),
                "order", order,
                "reference", requireNonNullElse(notice.details().reference(), order),
                "date", formats.date(notice.orderId()),
                "total", formats.amount(notice.total()));
    }

    MailText compose() {
        String kind = notice.topic().kind().toString();
        Map<String, String> texts = factsAndPhrases();
        Map<String, String> plain = withParts(Markup.TEXT, texts);
        // A phrase can have several lines.
        String subject = templates.get(kind + ".subject.txt").words(plain).replaceAll("\\R+", " ");

        Map<String, String> html = withParts(Markup.HTML, texts);
        html.put("subject", Markup.HTML.escape(subject));
        html.put("content", templates.get(Markup.HTML.file(kind)).words(html));
        return new MailText(
                subject,
                templates.get(Markup.TEXT.file(kind)).lines(plain),
                templates.get(TemplateFiles.LAYOUT).lines(html));
    }

    private Map<String, String> factsAndPhrases() {
        var values = new HashMap<>(facts);
        values.put("payment", phrase(Phrase.payment(notice)));
        values.put("shipment", shipment == null ? "" : phrase(Phrase.shipment(shipment)));
        values.put("reason", "");
        values.put("refund", "");
        if (templates.hasRefusalPhrases() && Phrase.refusalFile(notice) instanceof String own) {
            // Says nothing about money: after a restore, a refused order can have been paid.
            values.put("reason", templates.has(own) ? templates.get(own).words(facts) : phrase(Phrase.REFUSED));
        } else if (notice.reason() instanceof CancellationReason reason) {
            values.put("reason", phrase(Phrase.reason(reason, notice.byStaff())));
            values.put("refund", phrase(Phrase.refund(reason, notice.total().isZero())));
        }
        return values;
    }

    private String phrase(@Nullable Phrase phrase) {
        return phrase == null ? "" : templates.get(phrase.file()).words(facts);
    }

    /** A part consists of whole lines of markup, and is empty if the email has nothing for it. */
    private Map<String, String> withParts(Markup markup, Map<String, String> texts) {
        Map<String, String> values = markup.escape(texts);
        String reference = notice.details().reference();
        values.put("referenceline", reference == null ? "" : part(markup, "reference", Map.of("reference", reference)));
        values.put("items", items(markup));
        values.put("taxes", taxes.stream().map(it -> tax(markup, it)).collect(joining()));
        values.put("address", address == null ? "" : address(markup, address));
        values.put("tracking", shipment == null ? "" : tracking(markup, shipment.tracking()));
        return values;
    }

    private String items(Markup markup) {
        return shipment == null
                ? lines.stream().map(it -> item(markup, it)).collect(joining())
                : shipment.items().stream().map(it -> shippedItem(markup, it)).collect(joining());
    }

    private String item(Markup markup, OrderLine line) {
        String name = line.name() instanceof String own ? isolated(own) : unnamed(line);
        String discount = line.discount() instanceof Money amount
                ? templates.get(Phrase.DISCOUNT.file()).words(Map.of("amount", formats.amount(amount)))
                : "";
        // A charge has its name as {sku}, so that a template without {item} shows it too.
        var values = Map.of(
                "quantity",
                String.valueOf(line.quantity()),
                "item",
                name,
                "sku",
                line.sku() instanceof String sku ? isolated(sku) : name,
                "price",
                formats.amount(line.amount()),
                "discount",
                discount);
        return part(markup, "item", values);
    }

    private String unnamed(OrderLine line) {
        return switch (line.kind()) {
            case GOODS -> isolated(requireNonNull(line.sku()));
            case SHIPPING -> phrase(Phrase.SHIPPING);
            case FEE, UNRECOGNIZED -> phrase(Phrase.FEE);
            case TAX -> phrase(Phrase.TAX);
        };
    }

    private String shippedItem(Markup markup, ShippedUnits units) {
        var values = Map.of(
                "quantity", String.valueOf(units.quantity()),
                "item", isolated(requireNonNullElse(units.name(), units.sku())),
                "sku", isolated(units.sku()));
        return part(markup, "shipped-item", values);
    }

    /** A tax without a rate appears only as its line among the items. */
    private String tax(Markup markup, TaxAmount tax) {
        if (!(tax.rate() instanceof ExactRate rate)) {
            return "";
        }
        var values = Map.of(
                "rate", formats.rate(rate),
                "net", formats.amount(tax.net()),
                "tax", formats.amount(tax.tax()),
                "gross", formats.amount(tax.gross()));
        return part(markup, "tax", values);
    }

    private String address(Markup markup, Address it) {
        return templates.get(markup.file("address")).lines(Map.of("lines", markup.join(AddressLines.of(it, formats))));
    }

    private String tracking(Markup markup, Tracking it) {
        if (it.equals(Tracking.NONE)) {
            return "";
        }
        Map<String, String> values = markup.escape(Map.of(
                "carrier", isolated(requireNonNullElse(it.carrier(), "")),
                "number", isolated(requireNonNullElse(it.trackingNumber(), "")),
                "url", requireNonNullElse(it.trackingUrl(), "")));
        return templates.get(markup.file("tracking")).withoutEmptyLines(values).lines(values);
    }

    private String part(Markup markup, String name, Map<String, String> texts) {
        return templates.get(markup.file(name)).lines(markup.escape(texts));
    }
}
