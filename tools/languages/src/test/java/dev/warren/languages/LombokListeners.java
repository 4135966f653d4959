package dev.warren.languages;

import dev.warren.Event;
import dev.warren.spring.WarrenListener;
import lombok.Builder;
import lombok.Data;
import lombok.RequiredArgsConstructor;
import lombok.Value;
import lombok.extern.jackson.Jacksonized;
import org.springframework.jdbc.core.JdbcTemplate;

@RequiredArgsConstructor
class LombokListeners {
    private final JdbcTemplate database;

    @Value
    @Event("lang.valued.v1")
    public static class Valued {
        String id;
        boolean isPaid;
    }

    @Value
    @Event("lang.single.v1")
    public static class Single {
        String id;
    }

    @Data
    @Event("lang.mutable.v1")
    public static class Mutable {
        String id;
        boolean isPaid;
    }

    @Value
    @Builder
    @Jacksonized
    @Event("lang.built.v1")
    public static class Built {
        String id;
        int cents;
    }

    @WarrenListener
    void on(Valued event) {
        note(event);
    }

    @WarrenListener
    void on(Single event) {
        note(event);
    }

    @WarrenListener
    void on(Mutable event) {
        note(event);
    }

    @WarrenListener
    void on(Built event) {
        note(event);
    }

    private void note(Object event) {
        database.update("insert into notes values (?)", event.toString());
    }
}
