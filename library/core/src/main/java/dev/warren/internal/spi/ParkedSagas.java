package dev.warren.internal.spi;

import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.WaitingSagas;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Tells the instances that are parked in a step from those that are parked in its compensation. Blocks. */
public record ParkedSagas(DataSource database) {

    /** Only an instance that has failed has a reason. PostgreSQL's JSON operators refuse an escaped NUL in any text. */
    private static final String IS_COMPENSATING = """
            (step <> '(end)' and replace(progress::text, '\\u0000', '\\u0020')::json ->> 'reason' is not null)""";

    private static final String PARKED =
            " from /*warren.*/warren_sagas where saga = ? and status = 'PARKED' and step = ? ";

    private static final String PARTS = """
            select is_compensating, count(*) as instances, min(since) as since, min(deadline) as deadline
            from (select %s as is_compensating, since, deadline %s order by since limit %s) as oldest
            group by 1""".formatted(IS_COMPENSATING, PARKED, WaitingSagas.MOST_COUNTED);

    private static final String MEMBERS = "select key, since, deadline" + PARKED + "and " + IS_COMPENSATING
            + " = ? and (since, key) > (?, ?) order by since, key limit ?";

    /** Splits a parked group. The key is whether the instances are being compensated. */
    public Map<Boolean, WaitingSagas> split(WaitingSagas group) throws SQLException {
        return Sql.select(
                        database,
                        PARTS,
                        row -> Map.entry(
                                row.flag("is_compensating"),
                                new WaitingSagas(
                                        group.saga(),
                                        SagaStatus.PARKED,
                                        group.step(),
                                        row.number("instances"),
                                        row.time("since"),
                                        row.time("deadline"))),
                        group.saga(),
                        group.step())
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Like {@code Sagas.list}, for one part of a parked group. */
    public List<WaitingSagas.Member> list(
            WaitingSagas group, boolean isCompensating, WaitingSagas.@Nullable Member after, int limit)
            throws SQLException {
        return Sql.select(
                database,
                MEMBERS,
                row -> new WaitingSagas.Member(row.text("key"), row.time("since"), row.time("deadline")),
                group.saga(),
                group.step(),
                isCompensating,
                after == null ? Instant.EPOCH : after.since(),
                after == null ? "" : after.key(),
                limit);
    }
}
