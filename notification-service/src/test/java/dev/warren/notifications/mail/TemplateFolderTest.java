package dev.warren.notifications.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.CancellationReason;
import dev.warren.events.Channel;
import dev.warren.notifications.Fixtures;
import dev.warren.notifications.domain.Notice;
import dev.warren.notifications.domain.Topic;
import io.micronaut.context.exceptions.ConfigurationException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TemplateFolderTest {

    private static final Notice DECLINED = new Notice(
            Fixtures.CANCELLATION.id(),
            Fixtures.ORDER,
            Fixtures.ADA,
            Topic.ORDER_CANCELLED,
            Channel.EMAIL,
            Fixtures.TOTAL,
            CancellationReason.PAYMENT_DECLINED);

    @TempDir
    Path folder;

    @Test
    void a_file_replaces_only_its_own_template_and_values_stay_text() throws IOException {
        Files.writeString(folder.resolve("phrase-payment-declined.txt"), "{name},\nthe bank & we declined {total}.\n");
        Files.writeString(folder.resolve("order-cancelled.subject.txt"), "Sorry: {reason}");
        Files.writeString(folder.resolve("layout.html"), "<style>p {margin: 0}</style>{subject}|{content}");

        MailText text = render(folder, "<b>{order}$1");

        assertThat(text.subject()).isEqualTo("Sorry: <b>{order}$1, the bank & we declined EUR 42.50.");
        assertThat(text.plain()).contains("Your order is cancelled. <b>{order}$1,\n", "You have not been charged.");
        assertThat(text.html())
                .contains("Sorry: &lt;b&gt;{order}$1, the bank &amp; we", "cancelled. &lt;b&gt;{order}$1,")
                .doesNotContain("<b>");
    }

    @Test
    void a_copy_of_all_bundled_templates_changes_nothing() {
        assertThat(render(Path.of("src/main/resources/mail"), "Ada"))
                .isEqualTo(MailTemplates.bundled().render(DECLINED, "Ada", null));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_byte_order_mark_and_the_line_endings_do_not_matter(String charset) throws IOException {
        Files.writeString(
                folder.resolve("order-cancelled.txt"), "\uFEFFGrüße,\r\n{name}\rTee\r\n\r\n", Charset.forName(charset));

        assertThat(render(folder, "Ada").plain()).isEqualTo("Grüße,\nAda\nTee\n");
    }

    @Test
    void a_mounted_config_map_and_the_files_of_editors_are_accepted() throws IOException {
        Path version = Files.createDirectory(folder.resolve("..2027_01_01_00_00_00.1"));
        Files.writeString(version.resolve("order-cancelled.subject.txt"), "Storniert");
        Files.createSymbolicLink(folder.resolve("..data"), version.getFileName());
        Files.createSymbolicLink(
                folder.resolve("order-cancelled.subject.txt"), Path.of("..data/order-cancelled.subject.txt"));
        for (String other : List.of(".DS_Store", "layout.html~", "#item.txt#", "item.txt.bak", "README.md")) {
            Files.writeString(folder.resolve(other), "{anything}");
        }

        assertThat(render(folder, "Ada").subject()).isEqualTo("Storniert");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            order-canceled.txt          | Hello       | is not a template
            order-cancelled.txt.txt     | Hello       | is not a template
            order-cancelled.txt         | {nam}       | contains {nam}, but may use only
            order-cancelled.txt         | {orderId}   | contains {orderId}
            order-cancelled.txt         | {{name}}    | contains {{name}}
            order-cancelled.html        | { name }    | contains { name }
            phrase-refund.txt           | {refund}    | contains {refund}
            order-cancelled.txt         | ''          | is empty
            order-cancelled.txt         | Grüße       | is not UTF-8
            order-cancelled.subject.txt | One\\nTwo   | has several lines
            layout.html                 | <p>{name}   | lacks {content}
            """)
    void a_mistake_is_refused_with_its_file(String name, String text, String reason) throws IOException {
        Path file = Files.writeString(folder.resolve(name), text.translateEscapes(), StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> render(folder, "Ada"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(file + " " + reason);
    }

    @Test
    void a_missing_or_empty_folder_is_refused() {
        assertThatThrownBy(() -> render(folder.resolve("mail"), "Ada")).hasMessageContaining("mail is not a folder");
        assertThatThrownBy(() -> render(folder, "Ada")).hasMessageContaining("contains no template");
    }

    private static MailText render(Path templates, String name) {
        return new MailTemplates(new MailTemplates.Wording(templates, null, "UTC")).render(DECLINED, name, null);
    }
}
