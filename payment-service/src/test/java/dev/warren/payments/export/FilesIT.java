package dev.warren.payments.export;

import static dev.warren.payments.ledger.TestBooks.march;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.edge.paging.Days;
import dev.warren.fixtures.MigratedDatabase;
import dev.warren.payments.ledger.Ledger;
import dev.warren.payments.ledger.TestBooks;
import dev.warren.payments.provider.Mode;
import dev.warren.payments.storage.TimeRange;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that the ledger gives. */
@Tag("slow")
class FilesIT {

    @RegisterExtension
    static final MigratedDatabase DATABASE = new MigratedDatabase();

    private static final Days MARCH = Days.between("0001-01-01", "2126-03-31", UTC);
    private static final Days APRIL = Days.between("2126-04-01", "2126-04-30", UTC);

    private final TestBooks books = new TestBooks(DATABASE);

    /** The expected file is what the last release without a ledger exported for these payments. Never edit it. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_past_period_keeps_the_file_of_the_release_before_the_ledger(boolean isCopiedAtOnce) throws Exception {
        storeMarch(books);
        books.upgrade();
        if (isCopiedAtOnce) {
            books.catchUp();
        }

        books.change(1, march(33), "return-1-1 11.90 FAILED", "a 10.01 SUCCEEDED");
        books.change(2, march(34), "a 24.00 SUCCEEDED", "return-1-1 11.90 SUCCEEDED");
        books.change(4, march(35), "a 5.00 SUCCEEDED", "du_4 42.50 WON");
        books.change(5, march(36), "a 3.00 REPAID", "b 4.00 REPAID", "c 0.50 CANCELLED");

        assertThat(file(MARCH, null).lines()).containsExactlyElementsOf(released());
        assertThat(file(MARCH, null)).endsWith("\r\n");
        assertThat(column(APRIL, null, 0).distinct()).containsExactly("refund", "repayment", "reversal");
        assertThat(column(APRIL, null, 12).map(BigDecimal::new).reduce(BigDecimal::add))
                .contains(new BigDecimal("26.40"));
    }

    static void storeMarch(TestBooks books) throws SQLException {
        for (int order = 1; order <= 7; order++) {
            books.capture(order, march(1 + order % 2));
        }
        // A pending refund, and one in the same millisecond.
        books.change(1, march(3), "return-1-1 11.90 PENDING", "a 10.01 PENDING");
        // An unconfirmed refund has no line, but changes the tax of the next.
        books.change(2, march(3), "a 24.00 ASKED");
        books.change(2, march(4), "a 24.00 ASKED", "return-1-1 11.90 SUCCEEDED");
        // The retry of a return, confirmed on a later day.
        books.change(3, march(3), "return-1-1 11.90 SUCCEEDED");
        books.change(3, march(5), "return-1-1 11.90 REPLACED", "retry-2 11.90 ASKED");
        books.change(3, march(6), "return-1-1 11.90 REPLACED", "retry-2 11.90 SUCCEEDED");
        // A chargeback that takes more than remains.
        books.change(4, march(4), "a 5.00 SUCCEEDED");
        books.change(4, march(7), "a 5.00 SUCCEEDED", "du_4 42.50 LOST");
        // A repayment, and refunds that failed or were cancelled.
        books.change(5, march(5), "a 3.00 FAILED", "b 4.00 FAILED", "c 0.50 CANCELLED");
        books.change(5, march(8), "a 3.00 REPAID", "b 4.00 FAILED", "c 0.50 CANCELLED");
        // A refund without a date has no line either.
        books.change(6, march(3), "a 30.00 SUCCEEDED");
        books.run("update refunds set created_at = null, id = refund_id(key, null) where amount = 30");
        books.change(6, march(9), "a 30.00 SUCCEEDED", "return-1-1 11.90 SUCCEEDED");
        // The whole refund of an order that order-service has lost.
        books.unknownOrders.add(TestBooks.order(7));
        books.run(
                "update payments set status = 'REFUNDED', refund_reference = 're_7', updated_at = ? where order_id = ?",
                march(10),
                TestBooks.order(7));
    }

    private static List<String> released() throws IOException {
        try (var file = FilesIT.class.getResourceAsStream("/export-before-the-ledger.csv")) {
            return new String(file.readAllBytes(), UTF_8).lines().toList();
        }
    }

    @Test
    void payments_of_the_other_mode_are_left_out_and_those_without_a_mode_are_not() throws Exception {
        for (int order = 1; order <= 3; order++) {
            books.capture(order, march(order));
            books.change(order, march(4), "a 1.00 SUCCEEDED");
        }
        books.run("update payments set mode = 'TEST' where order_id = ?", TestBooks.order(1));
        books.run("update payments set mode = 'LIVE' where order_id = ?", TestBooks.order(2));

        assertThat(column(MARCH, Mode.LIVE, 3).distinct()).containsExactly("cart-2", "cart-3");
        assertThat(column(MARCH, Mode.TEST, 3).distinct()).containsExactly("cart-1", "cart-3");
        assertThat(column(MARCH, null, 3).distinct()).hasSize(3);
    }

    private Stream<String> column(Days days, Mode mode, int index) throws Exception {
        return file(days, mode).lines().skip(1).map(it -> it.split(",")[index]);
    }

    private String file(Days days, Mode mode) throws SQLException, IOException {
        books.catchUp();
        var chunks = new Chunks(new Ledger(DATABASE), TimeRange.of(days), UTC, mode);
        var file = new StringBuilder();
        while (chunks.hasNext()) {
            file.append(chunks.next());
        }
        return file.toString();
    }
}
