package dev.warren.notifications.mail;

import static java.util.stream.Collectors.joining;

import dev.warren.events.CancellationReason;
import dev.warren.notifications.domain.Notice;
import dev.warren.notifications.domain.SendMail;
import dev.warren.notifications.domain.Topic;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The words of one mail. */
public record MailText(String subject, String plain, String html) {

    private static final Set<String> KNOWN = Set.of("name", "order", "total", "payment", "reason", "refund", "items");

    private static final String PLAIN_ITEM = "%s x %s: %s\n";
    private static final String HTML_ITEM =
            "<tr><td style=\"padding:4px 24px 4px 0\">%s &times; %s</td><td style=\"padding:4px 0\">%s</td></tr>\n";

    /** Read when the service starts, so that a broken one is found then. */
    private static final List<Templates> TEMPLATES =
            Arrays.stream(Topic.Kind.values()).map(Templates::of).toList();

    private record Templates(TextTemplate subject, TextTemplate plain, TextTemplate html) {

        static Templates of(Topic.Kind template) {
            String subject = TextTemplate.resource(template + ".subject.txt").strip();
            String content = TextTemplate.resource(template + ".html").strip();
            // Not filled like a template: the layout has placeholders that only a mail can fill.
            String html = TextTemplate.resource("layout.html")
                    .replace("{subject}", escape(subject))
                    .replace("{content}", content);
            return new Templates(checked(subject), checked(TextTemplate.resource(template + ".txt")), checked(html));
        }

        private static TextTemplate checked(String text) {
            return TextTemplate.of(text.stripTrailing() + "\n", KNOWN);
        }
    }

    static MailText of(SendMail mail) {
        return of(mail.notice(), mail.name());
    }

    public static MailText of(Notice notice, String name) {
        var values = Map.of(
                "name",
                name,
                "order",
                notice.orderId().toString(),
                "total",
                notice.total().toString(),
                "payment",
                notice.total().isZero()
                        ? "there is nothing to pay"
                        : "we have received your payment of " + notice.total(),
                "reason",
                notice.reason() == null ? "" : inWords(notice.reason(), notice.byStaff()),
                "refund",
                notice.reason() == null
                        ? ""
                        : refund(notice.reason(), notice.total().isZero()),
                "items",
                items(notice, PLAIN_ITEM, sku -> sku));
        var templates = TEMPLATES.get(notice.topic().kind().ordinal());
        var escaped = new HashMap<>(values);
        escaped.replaceAll((placeholder, value) -> escape(value));
        escaped.put("items", items(notice, HTML_ITEM, MailText::escape));
        return new MailText(
                templates.subject().fill(values).strip(),
                templates.plain().fill(values),
                templates.html().fill(escaped));
    }

    private static String items(Notice notice, String line, UnaryOperator<String> text) {
        return notice.items().stream()
                .map(it -> line.formatted(it.quantity(), text.apply(it.sku()), it.price()))
                .collect(joining());
    }

    private static String inWords(CancellationReason reason, boolean byStaff) {
        return switch (reason) {
            case UNKNOWN_USER -> "We could not find your account.";
            case INSUFFICIENT_CREDIT -> "Your available credit does not cover the order.";
            case CURRENCY_MISMATCH -> "The order is in a different currency from your credit.";
            case CREDIT_TIMEOUT -> "We could not check your credit in time.";
            case PAYMENT_TIMEOUT -> "Your payment could not be completed in time.";
            case PAYMENT_DECLINED -> "Your payment was declined.";
            case BY_CUSTOMER ->
                byStaff
                        ? "Our staff made this change. If you did not expect it, please contact us."
                        : "You asked us to cancel it.";
        };
    }

    /** The cancellation event does not state whether a payment was captured, or was refunded before. */
    private static String refund(CancellationReason reason, boolean isFree) {
        boolean mayBePaid = switch (reason) {
            case UNKNOWN_USER, INSUFFICIENT_CREDIT, CURRENCY_MISMATCH, PAYMENT_DECLINED -> false;
            // After a restore of its database, order-service can wait for the credit of a paid order.
            case CREDIT_TIMEOUT, PAYMENT_TIMEOUT, BY_CUSTOMER -> !isFree;
        };
        return mayBePaid
                ? "If you have paid for this order, we will refund any amount that you have not got back yet."
                : "You have not been charged.";
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }

    /** A text with {@code {placeholders}}. */
    record TextTemplate(String text) {

        private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z]+)}");

        /** @throws IllegalArgumentException if the text has a placeholder that is not among the known ones */
        static TextTemplate of(String text, Set<String> known) {
            for (var placeholder : PLACEHOLDER.matcher(text).results().toList()) {
                if (!known.contains(placeholder.group(1))) {
                    throw new IllegalArgumentException(
                            "An email template may use only the placeholders %s but contains %s"
                                    .formatted(known, placeholder.group()));
                }
            }
            return new TextTemplate(text);
        }

        static String resource(String name) {
            try (InputStream resource = TextTemplate.class.getResourceAsStream("/mail/" + name)) {
                return new String(resource.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException("mail/" + name + " cannot be read from the class path", e);
            }
        }

        /** All at once: what is filled in is not filled in again. */
        String fill(Map<String, String> values) {
            return PLACEHOLDER
                    .matcher(text)
                    .replaceAll(placeholder -> Matcher.quoteReplacement(values.get(placeholder.group(1))));
        }
    }
}
