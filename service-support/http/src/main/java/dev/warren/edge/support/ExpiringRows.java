package dev.warren.edge.support;

import dev.warren.internal.jdbc.AgedRows;
import java.time.Duration;

/** Rows of a service's own table that Warren cleans once they are old. Provide each as a bean. */
public record ExpiringRows(AgedRows rows) {

    /** @param time the column with the row's time, which needs an index unless the table stays small */
    public static ExpiringRows deleted(String table, String time, Duration keep) {
        return new ExpiringRows(AgedRows.deleted(table, time, keep));
    }

    /** Like {@link #deleted}, but keeps the row and sets one column to null. */
    public static ExpiringRows emptied(String table, String column, String time, Duration keep) {
        return new ExpiringRows(AgedRows.emptied(table, column, time, keep));
    }
}
