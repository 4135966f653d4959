package dev.warren.internal.connections;

import javax.sql.DataSource;

/** Marks transactions that no transaction manager controls, so their last statements may include the commit. */
public interface JdbcTransactions {
    DataSource database();
}
