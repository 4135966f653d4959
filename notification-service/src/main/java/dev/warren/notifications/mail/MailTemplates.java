package dev.warren.notifications.mail;

import dev.warren.edge.configuration.SettingsRule;
import dev.warren.events.Address;
import dev.warren.events.OrderEvent;
import dev.warren.notifications.domain.Notice;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.core.bind.annotation.Bindable;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Renders emails from the bundled templates, and from those that the shop replaces. Reads them once. Thread-safe. */
@SettingsRule
public final class MailTemplates {

    /**
     * The wording of emails, under {@code notifications}.
     *
     * @param templates a folder whose files replace the bundled email templates with the same names, and whose
     *     subfolders add languages; it is read at startup
     * @param locale the shop's locale, such as {@code de-DE}; if unset, the shop's language is English, and amounts
     *     look like {@code EUR 42.50}
     * @param zone the time zone of the dates in emails, such as {@code Europe/Berlin}
     */
    @ConfigurationProperties("notifications")
    record Wording(
            @Nullable Path templates,
            @Nullable String locale,
            @Bindable(defaultValue = "UTC") String zone) {

        Wording {
            if (locale != null && !locale.matches(OrderEvent.LOCALE)) {
                throw new ConfigurationException(
                        "notifications.locale must be a language tag such as de or de-DE but was " + locale);
            }
            if (!ZoneId.getAvailableZoneIds().contains(zone)) {
                throw new ConfigurationException(
                        "notifications.zone must be a time zone such as Europe/Berlin but was " + zone);
            }
        }
    }

    private final Translations translations;
    private final LocalFormats shopFormats;

    MailTemplates(Wording wording) {
        translations = new Translations(
                Objects.requireNonNullElse(wording.locale(), "en"),
                wording.templates() instanceof Path folder ? new TemplateFolder(folder).read() : null);
        shopFormats = new LocalFormats(null, ZoneId.of(wording.zone())).in(wording.locale());
    }

    public static MailTemplates bundled() {
        return new MailTemplates(new Wording(null, null, "UTC"));
    }

    /** @param name the customer's name */
    public MailText render(Notice notice, String name, @Nullable Address deliveryAddress) {
        String locale = notice.details().locale();
        return new MailComposer(translations.of(locale), shopFormats.in(locale), notice, name, deliveryAddress)
                .compose();
    }
}
