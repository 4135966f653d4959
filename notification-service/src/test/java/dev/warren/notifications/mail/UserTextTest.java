package dev.warren.notifications.mail;

import static dev.warren.notifications.Fixtures.ADA;
import static dev.warren.notifications.Fixtures.ORDER;
import static dev.warren.notifications.Fixtures.TOTAL;
import static dev.warren.notifications.Fixtures.UNITS;
import static dev.warren.notifications.Fixtures.goods;
import static dev.warren.notifications.Fixtures.noticeOf;
import static dev.warren.notifications.Fixtures.receipt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.Address;
import dev.warren.events.OrderEvent.OrderShipped;
import dev.warren.events.ShippedUnits;
import dev.warren.events.Tracking;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Bidi;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UserTextTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(ints = {0x202A, 0x202B, 0x202C, 0x202D, 0x202E, 0x2066, 0x2067, 0x2068, 0x2069})
    void no_direction_control_of_a_user_reaches_an_email(int control) throws IOException {
        assertThat(emailsWith("A" + Character.toString(control) + "B")).isEqualTo(emailsWith("AB"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0x2028, 0x2029})
    void a_user_cannot_start_a_line(int separator) throws IOException {
        assertThat(emailsWith("A" + Character.toString(separator) + "B")).isEqualTo(emailsWith("A B"));
    }

    @Test
    void a_name_in_hebrew_does_not_move_the_price() {
        var order = receipt("de", List.of(goods("TEA", "תה", 1, "EUR 4.50", null)));

        String text =
                MailTemplates.bundled().render(noticeOf(order), "Ada", null).plain();

        String line =
                text.lines().filter(it -> it.startsWith("1 x")).findFirst().orElseThrow();
        var directions = new Bidi(line, Bidi.DIRECTION_LEFT_TO_RIGHT);
        assertThat(directions.getLevelAt(line.indexOf("תה"))).isOdd();
        assertThat(directions.getLevelAt(line.indexOf("4,50"))).isZero();
    }

    /** Returns a receipt and a shipment that have the text in every field that can hold it. */
    private List<MailText> emailsWith(String text) throws IOException {
        Files.writeString(folder.resolve("order-confirmed.subject.txt"), "{name} {total}");
        Files.writeString(folder.resolve("item.txt"), "{item} {sku} {price}");
        Files.writeString(folder.resolve("shipped-item.txt"), "{item} {sku} {quantity}");
        var templates = new MailTemplates(new MailTemplates.Wording(folder, null, "UTC"));
        var address = new Address(text, text, text, text, text, text, text, "DE", text);
        var lines = List.of(goods(text, text, 1, "EUR 1", null), goods(text, null, 1, "EUR 2", null));
        var parcel = List.of(new ShippedUnits(1, text, text, 1));
        var tracking = new Tracking(text, text, null);
        var shipped = new OrderShipped(ORDER, ADA, TOTAL, 1, parcel, tracking, UNITS, null, null, null);
        return Stream.<Object>of(receipt(null, lines), shipped)
                .map(it -> templates.render(noticeOf(it), text, address))
                .toList();
    }
}
