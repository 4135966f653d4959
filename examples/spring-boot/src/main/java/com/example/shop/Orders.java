package com.example.shop;

import java.time.Duration;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.Retries;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.spring.WarrenCustomizer;
import dev.warren.spring.WarrenListener;
import dev.warren.spring.WarrenTemplate;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Accepts orders and packs each of them once. */
@RestController
public class Orders implements WarrenCustomizer {

    private final JdbcTemplate database;
    private final WarrenTemplate warren;

    public Orders(JdbcTemplate database, WarrenTemplate warren) {
        this.database = database;
        this.warren = warren;
    }

    // manual:begin
    /** The order and its event are committed together, or neither is. */
    @Transactional
    @PostMapping("/orders")
    public UUID place(@RequestParam String item) {
        var order = UUID.randomUUID();
        database.update("insert into orders (id, item) values (?, ?)", order, item);
        warren.publish(new OrderPlaced(order, item));
        return order;
    }

    /** Runs in a transaction that also marks the event as handled. */
    @WarrenListener
    public void pack(OrderPlaced placed) {
        String sql = "insert into parcels select ? from shelf where item = ?";
        if (database.update(sql, placed.order(), placed.item()) == 0) {
            throw new IllegalStateException("no " + placed.item() + " on the shelf");
        }
    }
    // manual:end

    @Override
    public void customize(WarrenBuilder service) {
        service.retries(OrderPlaced.class, Retries.times(2, Duration.ofSeconds(1)));
    }

    /** Restocks an item and returns the number of dead letters that are redriven. */
    @PostMapping("/shelf")
    public long restock(@RequestParam String item) throws SQLException {
        database.update("insert into shelf values (?) on conflict do nothing", item);
        var outOfStock = Filter.parkedWithReason("no " + item + " on the shelf");
        return warren.deadLetters().redrive(outOfStock, false, "restock").matching();
    }

    @GetMapping("/parcels")
    public List<UUID> parcels() {
        return database.queryForList("select order_id from parcels", UUID.class);
    }
}
