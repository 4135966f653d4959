package dev.warren.system.e2e;

import dev.warren.system.rig.Rig;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Every row of every table of a rig's services, as one digest a table, and how many mails were sent.
 *
 * @param tables by service and name
 */
record Snapshot(Map<String, String> tables, long mails) {

    /** What changes by itself while nothing happens. */
    private static final Set<String> RESTLESS =
            Set.of("publishing", "outbox", "warren_markers", "warren_instances", "warren_subscriptions");

    private static final String TABLES =
            "select table_name from information_schema.tables where table_schema = 'public' and table_type = 'BASE TABLE'";

    private static final String DIGEST =
            "select count(*) || ' rows, ' || coalesce(md5(string_agg(t::text, ';' order by t::text)), '-') from \"%s\" t";

    static Snapshot of(Rig system) throws IOException, SQLException {
        // An export makes the ledger catch up, which it would otherwise do in the background.
        system.edge("payment-service").text("/payments/export?from=1970-01-01&to=1970-01-01");
        var tables = new TreeMap<String, String>();
        for (String service : system.names()) {
            try (Connection database = system.database().connect(service)) {
                for (String table : texts(database, TABLES)) {
                    if (!RESTLESS.contains(table)) {
                        tables.put(
                                service + "." + table,
                                texts(database, DIGEST.formatted(table)).getFirst());
                    }
                }
            }
        }
        return new Snapshot(tables, system.mails().total());
    }

    /** Lists only what has changed, because a whole snapshot is too long to read in a test report. */
    List<String> differencesFrom(Snapshot earlier) {
        var names = new TreeSet<>(tables.keySet());
        names.addAll(earlier.tables.keySet());
        var differences = new ArrayList<String>();
        for (String name : names) {
            if (!Objects.equals(earlier.tables.get(name), tables.get(name))) {
                differences.add("%s: %s -> %s".formatted(name, earlier.tables.get(name), tables.get(name)));
            }
        }
        if (mails != earlier.mails) {
            differences.add("mails: %s -> %s".formatted(earlier.mails, mails));
        }
        return differences;
    }

    /** Returns the marker that a service has written last. */
    static String marker(Rig system, String service) throws SQLException {
        try (Connection database = system.database().connect(service)) {
            return texts(database, "select written[1] from warren_markers").getFirst();
        }
    }

    private static List<String> texts(Connection database, String sql) throws SQLException {
        var texts = new ArrayList<String>();
        try (var select = database.createStatement();
                var rows = select.executeQuery(sql)) {
            while (rows.next()) {
                texts.add(rows.getString(1));
            }
        }
        return texts;
    }
}
