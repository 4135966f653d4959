package dev.warren.payments.export;

import dev.warren.payments.ledger.Entry;
import dev.warren.payments.ledger.Entry.Section;
import dev.warren.payments.ledger.Ledger;
import dev.warren.payments.provider.Mode;
import dev.warren.payments.storage.TimeRange;
import java.io.IOException;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the file of one period in pieces, and holds no connection in between. For one thread at a time. */
final class Chunks {

    static final int MOST_ENTRIES = 200;

    private final Ledger ledger;
    private final TimeRange period;
    private final ZoneId zone;
    private final @Nullable Mode mode;
    private final Deque<Section> sections = new ArrayDeque<>(List.of(Section.values()));
    private final StringBuilder lines = new StringBuilder(SalesCsv.HEADER);
    private @Nullable Entry last;

    /** @param mode the provider's; the file has no payment that is known to be of the other mode */
    Chunks(Ledger ledger, TimeRange period, ZoneId zone, @Nullable Mode mode) {
        this.ledger = ledger;
        this.period = period;
        this.zone = zone;
        this.mode = mode;
    }

    boolean hasNext() {
        return !sections.isEmpty();
    }

    /** Returns the next lines, which begin with the header. Only the last piece can be empty. Blocks. */
    String next() throws SQLException, IOException {
        boolean isFull = false;
        while (hasNext() && (!isFull || lines.isEmpty())) {
            List<Entry> page = ledger.page(sections.getFirst(), period, last, MOST_ENTRIES);
            for (Entry entry : page) {
                if (!isOfOtherMode(entry)) {
                    SalesCsv.print(lines, entry, zone);
                }
            }
            isFull = page.size() == MOST_ENTRIES;
            last = isFull ? page.getLast() : null;
            if (!isFull) {
                sections.removeFirst();
            }
        }
        String chunk = lines.toString();
        lines.setLength(0);
        return chunk;
    }

    private boolean isOfOtherMode(Entry entry) {
        return mode != null && entry.account().mode() != null && entry.account().mode() != mode;
    }
}
