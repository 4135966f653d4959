package dev.warren.notifications.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.CancellationReason;
import dev.warren.events.Channel;
import dev.warren.events.OrderEvent;
import dev.warren.notifications.Fixtures;
import dev.warren.notifications.domain.Notice;
import dev.warren.notifications.domain.NotificationDecider;
import dev.warren.notifications.domain.NotificationInput.OrderCancelled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RefusalPhrasesTest {

    @TempDir
    Path folder;

    private static Notice refused(@Nullable String code) {
        return Notice.of(
                new OrderCancelled(
                        Fixtures.ORDER, Fixtures.ADA, Fixtures.TOTAL, CancellationReason.BY_CUSTOMER, true, code),
                Channel.EMAIL);
    }

    private MailText render(@Nullable String code) {
        return own().render(refused(code), "Ada", null);
    }

    private MailTemplates own() {
        return new MailTemplates(new MailTemplates.Wording(folder, null, "UTC"));
    }

    @ParameterizedTest
    @CsvSource({"out-of-stock, could not accept it", "timeout, could not confirm it in time"})
    void a_refusal_mentions_neither_staff_nor_money(String code, String phrase) {
        MailText text = MailTemplates.bundled().render(refused(code), "Ada", null);

        assertThat(text.plain()).contains(phrase).doesNotContain("staff", "refund", "charged");
        assertThat(text.html()).contains(phrase).doesNotContain("staff", "refund", "charged");
    }

    @ParameterizedTest
    @CsvSource({
        "BY_STAFF, , ",
        "APPROVAL_REFUSED, out-of-stock, out-of-stock",
        "APPROVAL_REFUSED, , any",
        "APPROVAL_TIMEOUT, timeout, timeout",
        "APPROVAL_TIMEOUT, , timeout"
    })
    void an_exact_reason_gives_the_same_email_as_the_event_of_an_earlier_release(
            CancellationReason reason, @Nullable String header, @Nullable String earlierCode) throws IOException {
        var input = new NotificationDecider(Channel.EMAIL, Fixtures.ADDRESS_DEADLINE)
                .toInput(
                        new OrderEvent.OrderCancelled(Fixtures.ORDER, Fixtures.ADA, Fixtures.TOTAL, reason, true),
                        3,
                        header == null ? Map.of() : Map.of("order-refusal-code", header));
        Files.writeString(folder.resolve("phrase-by-staff.txt"), "Wir haben storniert.");
        Files.writeString(folder.resolve("phrase-refund.txt"), "Wir erstatten, was Sie bezahlt haben.");

        for (var templates : List.of(MailTemplates.bundled(), own())) {
            assertThat(templates.render(Notice.of((OrderCancelled) input, Channel.EMAIL), "Ada", null))
                    .isEqualTo(templates.render(refused(earlierCode), "Ada", null));
        }
    }

    @Test
    void a_code_can_have_its_own_phrase() throws IOException {
        Files.writeString(folder.resolve("phrase-refused-out-of-stock.txt"), "Sold out, {name}.\n");
        Files.writeString(folder.resolve("phrase-by-staff.txt"), "We did it.");

        assertThat(render("out-of-stock").plain()).contains("cancelled. Sold out, Ada.\n");
        assertThat(render("fraud").plain()).contains("could not accept it");
        assertThat(render(null).plain()).contains("We did it.", "refund");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "phrase-by-staff.txt",
                "phrase-refund.txt",
                "order-cancelled.txt",
                "order-cancelled.html",
                "order-cancelled.subject.txt"
            })
    void a_folder_with_its_own_cancellation_and_no_refusal_keeps_its_whole_email(String file) throws IOException {
        Files.writeString(folder.resolve(file), "Storniert");

        assertThat(render("out-of-stock")).isEqualTo(render(null));
    }

    @Test
    void a_file_for_an_impossible_code_is_refused() throws IOException {
        Files.writeString(folder.resolve("phrase-refused-OUT_OF_STOCK.txt"), "Sold out.");

        assertThatThrownBy(() -> render(null)).hasMessageContaining("is not a template");
    }
}
