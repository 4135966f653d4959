package dev.warren.notifications.mail;

import static dev.warren.notifications.Fixtures.ADA;
import static dev.warren.notifications.Fixtures.DELIVERY_ADDRESS;
import static dev.warren.notifications.Fixtures.ORDER;
import static dev.warren.notifications.Fixtures.TOTAL;
import static dev.warren.notifications.Fixtures.goods;
import static dev.warren.notifications.Fixtures.noticeOf;
import static dev.warren.notifications.Fixtures.receipt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.CancellationReason;
import dev.warren.events.Channel;
import dev.warren.notifications.domain.Details;
import dev.warren.notifications.domain.Notice;
import dev.warren.notifications.domain.NotificationInput.OrderCancelled;
import dev.warren.notifications.mail.MailTemplates.Wording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LanguagesTest {

    private static final String SUBJECT = "order-confirmed.subject.txt";
    private static final String ENGLISH = "Your order is confirmed";
    private static final String GERMAN = "Ihre Bestellung ist bestätigt";

    @TempDir
    Path folder;

    private static MailText confirmation(Wording wording, @Nullable String locale, String price) {
        Notice notice = noticeOf(receipt(locale, List.of(goods("TEA", null, 1, price, "0.055"))));
        return new MailTemplates(wording).render(notice, "Ada", DELIVERY_ADDRESS);
    }

    private MailText withFolder(@Nullable String shop, @Nullable String order) {
        return confirmation(new Wording(folder, shop, "UTC"), order, "EUR 5");
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), text);
    }

    private static String withPlainSpaces(MailText text) {
        return text.plain().replaceAll("\\h", " ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                  |       | Hello     | EUR 1234.50 | 5.5%  | 2025-10-22       | Germany
                  | de-DE | Guten Tag | 1.234,50 €  | 5,5 % | 22. Oktober 2025 | Deutschland
                  | de-US | Guten Tag | 1.234,50 €  | 5,5 % | 22. Oktober 2025 | Deutschland
                  | fr    | Hello     | 1 234,50 €  | 5,5 % | 22 octobre 2025  | Allemagne
                  | xx    | Hello     | EUR 1234.50 | 5.5%  | 2025-10-22       | Germany
            de    |       | Guten Tag | 1.234,50 €  | 5,5 % | 22. Oktober 2025 | Deutschland
            de    | xx-YY | Guten Tag | 1.234,50 €  | 5,5 % | 22. Oktober 2025 | Deutschland
            de    | en-GB | Hello     | €1,234.50   | 5.5%  | 22 October 2025  | Germany
            fr-FR |       | Hello     | 1 234,50 €  | 5,5 % | 22 octobre 2025  | Allemagne
            """)
    void an_email_follows_the_locale_of_the_order_and_else_that_of_the_shop(
            String shop, String order, String greeting, String amount, String rate, String date, String country) {
        assertThat(withPlainSpaces(confirmation(new Wording(null, shop, "UTC"), order, "EUR 1234.50")))
                .startsWith(greeting)
                .contains("TEA: " + amount + "\n", " " + rate + " ", ": " + date + "\n", "\n" + country + "\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JPY 1234             | ¥1,234
            KWD 1.235            | KWD 1.235
            MGA 12.40            | MGA 12.40
            HUF 12.40            | HUF 12.40
            CAD 5                | CA$5.00
            USD 9007199254740.99 | $9,007,199,254,740.99
            """)
    void an_amount_keeps_all_decimals_of_its_currency(String price, String shown) {
        assertThat(withPlainSpaces(confirmation(new Wording(null, null, "UTC"), "en-US", price)))
                .contains("Total: " + shown + "\n");
    }

    @Test
    void the_date_is_in_the_time_zone_of_the_shop() {
        assertThat(confirmation(new Wording(null, null, "Pacific/Pago_Pago"), null, "EUR 5")
                        .plain())
                .contains("Date: 2025-10-21");
    }

    @Test
    void a_folder_without_subfolders_words_every_email() throws IOException {
        write(SUBJECT, "Merci");

        assertThat(withFolder(null, "de").subject()).isEqualTo("Merci");
        assertThat(withFolder(null, "de").plain()).startsWith("Hello");
        assertThat(withFolder("de-DE", "en").subject()).isEqualTo("Merci");
        assertThat(withFolder("de-DE", "en").plain()).startsWith("Guten Tag");
    }

    @Test
    void a_subfolder_is_completed_from_its_bundled_language_and_else_from_the_language_of_the_shop()
            throws IOException {
        write(SUBJECT, "Thanks");
        write("de/order-confirmed.txt", "Moin");
        write("fr/order-confirmed.txt", "Salut");

        assertThat(withFolder(null, "de-AT"))
                .extracting(MailText::subject, MailText::plain)
                .containsExactly(GERMAN, "Moin\n");
        assertThat(withFolder(null, "fr"))
                .extracting(MailText::subject, MailText::plain)
                .containsExactly("Thanks", "Salut\n");
        assertThat(withFolder(null, "it").subject()).isEqualTo("Thanks");
    }

    @Test
    void the_most_specific_folder_wins_file_by_file() throws IOException {
        write(SUBJECT, "Oben");
        write("order-confirmed.txt", "Oben");
        write("de/order-confirmed.txt", "Moin");
        write("de-CH/" + SUBJECT, "Merci vielmal");
        write("en/README.md", "Offers the bundled English.");

        assertThat(withFolder("de-DE", "de-CH"))
                .extracting(MailText::subject, MailText::plain)
                .containsExactly("Merci vielmal", "Moin\n");
        assertThat(withFolder("de-DE", null))
                .extracting(MailText::subject, MailText::plain)
                .containsExactly("Oben", "Moin\n");
        assertThat(withFolder("de-DE", "en-US").subject()).isEqualTo(ENGLISH);
    }

    @ParameterizedTest
    @CsvSource({"en, Sold out.", "de, Leider konnten wir sie nicht annehmen.", "fr, Refusée.", "it, Annullato."})
    void a_refusal_stays_in_one_language(String locale, String reason) throws IOException {
        write("phrase-refused-out-of-stock.txt", "Sold out.");
        write("de/" + SUBJECT, "Danke");
        write("fr/phrase-refused.txt", "Refusée.");
        write("it/phrase-by-staff.txt", "Annullato.");
        var details = new Details(null, null, locale, null, null);
        var refused = new OrderCancelled(
                ORDER, ADA, TOTAL, CancellationReason.APPROVAL_REFUSED, true, "out-of-stock", details);

        assertThat(new MailTemplates(new Wording(folder, null, "UTC"))
                        .render(Notice.of(refused, Channel.EMAIL), "Ada", null)
                        .plain())
                .contains(reason);
    }

    @Test
    void each_german_template_has_the_placeholders_of_the_english_one() {
        Translation english = Translation.bundled("/mail/");
        Translation german = Translation.bundled("/mail/de/");

        assertThat(TemplateFiles.names())
                .allSatisfy(file -> assertThat(placeholders(german, file)).isEqualTo(placeholders(english, file)));
    }

    private static List<String> placeholders(Translation translation, String file) {
        return Pattern.compile("\\{\\w+}")
                .matcher(translation.get(file).text())
                .results()
                .map(MatchResult::group)
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            german/item.txt | {sku} | german is not a language's folder
            de_DE/item.txt  | {sku} | de_DE is not a language's folder
            de/CH/item.txt  | {sku} | CH is not a template
            de/item.txt     | {nam} | item.txt contains {nam}
            """)
    void a_mistake_in_a_subfolder_is_refused(String file, String text, String reason) throws IOException {
        write(file, text);

        assertThatThrownBy(() -> withFolder(null, null)).hasMessageContaining(reason);
    }

    @Test
    void a_bad_setting_is_refused_with_its_value() {
        assertThatThrownBy(() -> new Wording(null, "de_DE", "UTC"))
                .hasMessage("notifications.locale must be a language tag such as de or de-DE but was de_DE");
        assertThatThrownBy(() -> new Wording(null, null, "Berlin"))
                .hasMessage("notifications.zone must be a time zone such as Europe/Berlin but was Berlin");
    }
}
