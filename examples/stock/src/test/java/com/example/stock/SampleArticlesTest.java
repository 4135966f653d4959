package com.example.stock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.warren.local.TestDatabase;
import dev.warren.local.TestTokens;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.local.fixtures.Flow;
import dev.warren.local.fixtures.FlowEvent;
import dev.warren.messaging.database.Sql;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

@WithBrokerAndDatabase
class SampleArticlesTest {

    @Test
    void a_secured_shop_sells_only_what_an_operator_has_stocked(TestDatabase database, TestVhost broker)
            throws Exception {
        try (var open = Instance.start(database, broker, Map.of())) {
            assertEquals("", refusalOf(open, broker, "sku-1"));
            open.set("book", 10_000).json(200);
            assertEquals(200, open.deliver("sku-2", "note-1", 1));
            assertTrue(open.http().get("/prometheus").text().contains("warren_outbox_pending"));
        }

        Map<String, Object> security =
                Map.of("micronaut.security.enabled", true, "edge.security.secret", TestTokens.SECRET);
        try (var secured = Instance.start(database, broker, security)) {
            assertEquals(List.of("book"), secured.http().get("/articles").json(200).findValuesAsText("sku"));
            assertEquals(404, secured.http().get("/articles/TEA").status());
            assertEquals(401, secured.http().get("/prometheus").status());
            assertEquals(404, secured.http().get("/metrics").status());
            assertEquals("unknown-article", refusalOf(secured, broker, "sku-1"));
            assertEquals("unknown-article", refusalOf(secured, broker, "sku-2"));
            assertEquals("unknown-article", refusalOf(secured, broker, "sku-42"));

            secured.set("sku-42", 4, "Authorization", "Bearer " + TestTokens.operator()).json(200);
            assertEquals("", refusalOf(secured, broker, "sku-42"));
            assertEquals("0 of 4 available", secured.units("sku-42"));
        }
    }

    @Test
    void the_migration_marks_no_article_that_was_counted_delivered_or_ordered(TestDatabase database) throws Exception {
        try (var connection = DriverManager.getConnection(database.jdbcUrl(), database.owner(), database.password())) {
            for (String name :
                    List.of("V001__create_articles_and_reservations", "V002__add_sample_articles", "V003__create_deliveries")) {
                Sql.update(connection, migration(name));
            }
            Sql.update(connection, """
                    update articles set on_hand = 7 where sku = 'book';
                    insert into deliveries values ('TEA', 'note-1', 1);
                    insert into articles values ('pot', 10000);
                    insert into reservations (order_id) values (gen_random_uuid());
                    insert into reservation_items select order_id, 'sku-1', 1 from reservations""");

            Sql.update(connection, migration("V004__mark_sample_articles"));

            String kept = "select sku from articles where not sample order by lower(sku)";
            assertEquals(List.of("book", "pot", "sku-1", "TEA"), Sql.select(connection, kept, row -> row.text("sku")));
        }
    }

    private static String migration(String name) throws Exception {
        return Files.readString(Path.of("src/main/resources/db/migration", name + ".sql"));
    }

    /** Orders four units. Returns the code of the refusal, which is empty for a grant. */
    private static String refusalOf(Instance service, TestVhost broker, String sku) throws InterruptedException {
        FlowEvent recorded =
                Flow.read(Path.of("src/test/resources/confirmed-and-cancelled.jsonl")).events().getFirst();
        String request =
                recorded.toString().replace(recorded.order(), UUID.randomUUID().toString()).replaceAll("TEA|POT", sku);
        return new Flow("order", List.of(FlowEvent.parse(request)))
                .replay("stock", broker, service.warren()::awaitIdle)
                .published()
                .getLast()
                .data()
                .path("code")
                .asText();
    }
}
