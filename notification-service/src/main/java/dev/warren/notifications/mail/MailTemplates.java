package dev.warren.notifications.mail;

import static java.util.stream.Collectors.joining;

import dev.warren.edge.configuration.SettingsRule;
import dev.warren.events.CancellationReason;
import dev.warren.notifications.domain.Notice;
import dev.warren.notifications.domain.Topic;
import io.micronaut.context.annotation.ConfigurationProperties;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Renders emails from the bundled templates, and from those that the shop replaces. Reads them once. Thread-safe. */
@SettingsRule
public final class MailTemplates {

    static final String LAYOUT = "layout.html";

    private static final Set<String> OF_PHRASE = Set.of("name", "order", "total");

    /** The placeholders that each file may use. */
    private static final Map<String, Set<String>> PLACEHOLDERS = placeholders();

    /**
     * The wording of emails, under {@code notifications}.
     *
     * @param templates a folder whose files replace the bundled email templates with the same names; it is read at
     *     startup
     */
    @ConfigurationProperties("notifications")
    record Wording(@Nullable Path templates) {}

    private final Map<String, TextTemplate> templates = new HashMap<>();

    /** False for a folder with its own cancellation but no refusal, which would otherwise mix two languages. */
    private final boolean hasRefusalPhrases;

    @Inject
    MailTemplates(Wording wording) {
        this(wording.templates() == null ? Map.of() : new TemplateFolder(wording.templates(), PLACEHOLDERS).read());
    }

    private MailTemplates(Map<String, String> replaced) {
        PLACEHOLDERS.forEach((file, known) -> templates.put(
                file, TextTemplate.of(Objects.requireNonNullElseGet(replaced.get(file), () -> resource(file)), known)));
        // The phrase for one refusal code has no bundled template.
        replaced.forEach((file, text) -> templates.computeIfAbsent(file, it -> TextTemplate.of(text, OF_PHRASE)));
        hasRefusalPhrases = replaced.keySet().stream().anyMatch(Phrase::isRefusalFile)
                || replaced.keySet().stream().noneMatch(MailTemplates::wordsCancellationByStaff);
    }

    private static boolean wordsCancellationByStaff(String file) {
        return file.equals(Phrase.BY_STAFF.file())
                || file.equals(Phrase.REFUND.file())
                || file.startsWith(Topic.Kind.ORDER_CANCELLED + ".");
    }

    public static MailTemplates bundled() {
        return new MailTemplates(Map.of());
    }

    private static Map<String, Set<String>> placeholders() {
        var ofEmail = Set.of("name", "order", "total", "payment", "reason", "refund", "items");
        var files = new TreeMap<String, Set<String>>();
        for (Topic.Kind kind : Topic.Kind.values()) {
            files.put(kind + ".subject.txt", ofEmail);
            files.put(kind + ".txt", ofEmail);
            files.put(kind + ".html", ofEmail);
        }
        files.put(
                LAYOUT, Set.of("subject", "content", "name", "order", "total", "payment", "reason", "refund", "items"));
        files.put("item.txt", Set.of("quantity", "sku", "price"));
        files.put("item.html", Set.of("quantity", "sku", "price"));
        for (Phrase phrase : Phrase.values()) {
            files.put(phrase.file(), OF_PHRASE);
        }
        return files;
    }

    private static String resource(String file) {
        try (InputStream resource = MailTemplates.class.getResourceAsStream("/mail/" + file)) {
            return new String(resource.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("mail/" + file + " cannot be read from the class path", e);
        }
    }

    /** @param name the customer's name */
    public MailText render(Notice notice, String name) {
        var values = new HashMap<>(Map.of(
                "name",
                name,
                "order",
                notice.orderId().toString(),
                "total",
                notice.total().toString()));
        values.put("payment", phrase(Phrase.payment(notice), values));
        values.put("reason", "");
        values.put("refund", "");
        if (hasRefusalPhrases && Phrase.refusalFile(notice) instanceof String own) {
            // Says nothing about money: after a restore, a refused order can have been paid.
            values.put(
                    "reason",
                    fill(templates.containsKey(own) ? own : Phrase.REFUSED.file(), values)
                            .strip());
        } else if (notice.reason() instanceof CancellationReason reason) {
            values.put("reason", phrase(Phrase.reason(reason, notice.byStaff()), values));
            values.put("refund", phrase(Phrase.refund(reason, notice.total().isZero()), values));
        }
        values.put("items", items(notice, "item.txt", sku -> sku));
        Topic.Kind kind = notice.topic().kind();
        // A phrase can have several lines.
        String subject = fill(kind + ".subject.txt", values).strip().replaceAll("\\R+", " ");

        var html = new HashMap<>(values);
        html.put("subject", subject);
        html.replaceAll((placeholder, value) -> escape(value));
        html.put("items", items(notice, "item.html", MailTemplates::escape));
        html.put("content", fill(kind + ".html", html).strip());
        return new MailText(subject, lines(kind + ".txt", values), lines(LAYOUT, html));
    }

    private String phrase(@Nullable Phrase phrase, Map<String, String> values) {
        return phrase == null ? "" : fill(phrase.file(), values).strip();
    }

    private String items(Notice notice, String file, UnaryOperator<String> text) {
        return notice.items().stream()
                .map(it -> lines(
                        file,
                        Map.of(
                                "quantity",
                                String.valueOf(it.quantity()),
                                "sku",
                                text.apply(it.sku()),
                                "price",
                                it.price().toString())))
                .collect(joining());
    }

    /** Ends with one line break, whether the editor added none or several. */
    private String lines(String file, Map<String, String> values) {
        return fill(file, values).stripTrailing() + "\n";
    }

    private String fill(String file, Map<String, String> values) {
        return Objects.requireNonNull(templates.get(file)).fill(values);
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }
}
