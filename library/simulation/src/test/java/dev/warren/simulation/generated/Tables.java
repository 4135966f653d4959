package dev.warren.simulation.generated;

import dev.warren.messaging.database.Sql;
import dev.warren.simulation.generated.Evidence.Ending;
import dev.warren.simulation.generated.Evidence.Received;
import dev.warren.simulation.generated.Evidence.Sent;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/** The participants' tables at the end of a round. */
final class Tables {

    private static final String SENT = """
            select '' as saga, key, kind, value, sent.at, coalesce(confirmed.at, sent.at) as queued_by
            from sent left join (select transaction, max(coalesce(at, now())) as at from confirms group by 1)
                as confirmed using (transaction)
            order by position""";

    private final DataSource database;
    private final Map<String, List<Map.Entry<String, Long>>> effects;
    private final Map<String, List<Received>> received;
    private final Map<String, List<Sent>> sent;
    private final Map<String, List<Ending>> endings;

    Tables(DataSource database) throws SQLException {
        this.database = database;
        effects = read("select * from effects", row -> Map.entry(row.text("step"), row.number("times")));
        received = read(
                "select * from received order by at",
                row -> new Received(
                        row.constant(Evidence.Kind.class, "kind"),
                        row.text("step"),
                        row.text("id"),
                        Journal.split(row.text("content")),
                        row.time("at")));
        sent = read(SENT, row -> new Sent(row.text("kind"), row.text("value"), row.time("at"), row.time("queued_by")));
        endings = read(
                "select * from endings",
                row -> new Ending(
                        row.text("failure"),
                        row.text("voucher"),
                        new Basket(Journal.split(row.text("updates")), Journal.split(row.text("receipts"))),
                        row.time("at")));
    }

    Evidence of(Plan plan, Terms terms) {
        String instance = plan.name() + "/" + terms.key();
        return new Evidence(
                plan,
                terms,
                effects.getOrDefault(instance, List.of()).stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
                received.getOrDefault(instance, List.of()),
                sent.getOrDefault("/" + terms.key(), List.of()),
                endings.getOrDefault(instance, List.of()));
    }

    private <T> Map<String, List<T>> read(String query, Sql.Reader<T> reader) throws SQLException {
        return Sql.select(database, query, row -> Map.entry(row.text("saga") + "/" + row.text("key"), reader.read(row)))
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }
}
