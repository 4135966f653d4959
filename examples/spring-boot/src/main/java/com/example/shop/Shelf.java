package com.example.shop;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

/** Restocks an item and leaves its dead letters to an operator, who redrives them in the console. */
@RestController
public class Shelf {

    private final JdbcTemplate database;

    public Shelf(JdbcTemplate database) {
        this.database = database;
    }

    @PutMapping("/shelf/{item}")
    public void stock(@PathVariable String item) {
        database.update("insert into shelf values (?) on conflict do nothing", item);
    }
}
