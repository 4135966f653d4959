package com.example.shop;

import dev.warren.spring.WarrenListener;
import dev.warren.spring.WarrenTemplate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

// manual:begin
/** Takes orders, and packs them when it consumes them. */
@RestController
public class Orders {

    private final JdbcTemplate database;
    private final WarrenTemplate warren;

    public Orders(JdbcTemplate database, WarrenTemplate warren) {
        this.database = database;
        this.warren = warren;
    }

    /** The order and the news of it are committed together, or neither is. */
    @Transactional
    @PostMapping("/orders")
    public UUID place(@RequestParam String item) {
        var order = UUID.randomUUID();
        database.update("insert into orders (id, item) values (?, ?)", order, item);
        warren.publish(new OrderPlaced(order, item));
        return order;
    }

    /** Once for each order, in one transaction with what it stores. */
    @WarrenListener
    public void pack(OrderPlaced placed) {
        database.update("update orders set packed = true where id = ?", placed.order());
    }

    @GetMapping("/orders")
    public List<Map<String, Object>> all() {
        return database.queryForList("select * from orders");
    }
}
// manual:end
