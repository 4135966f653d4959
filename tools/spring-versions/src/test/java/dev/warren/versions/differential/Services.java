package dev.warren.versions.differential;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** What the generated listeners call. Each method writes a row. */
public class Services {
    public record Call(String scenario, String listener, String payload) {}

    public static class Refusal extends RuntimeException {}

    private final JdbcTemplate database;

    Services(JdbcTemplate database) {
        this.database = database;
    }

    public void note(Call call) {
        insert(call, "note");
    }

    @Transactional
    public void inTransaction(Call call) {
        insert(call, "inTransaction");
    }

    @Transactional(isolation = Isolation.SERIALIZABLE)
    public void serializable(Call call) {
        insert(call, "serializable");
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void separately(Call call) {
        insert(call, "separately");
    }

    @Transactional
    public void refuse(Call call) {
        insert(call, "refuse");
        throw new Refusal();
    }

    @Transactional(noRollbackFor = Refusal.class)
    public void refuseWithoutRollback(Call call) {
        refuse(call);
    }

    private void insert(Call call, String method) {
        database.update(
                "insert into results values (?, ? || ' at ' || current_setting('transaction_isolation'), ?)",
                call.scenario(),
                call.listener() + " " + method,
                call.payload());
    }
}
