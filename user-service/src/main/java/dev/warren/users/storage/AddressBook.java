package dev.warren.users.storage;

import dev.warren.messaging.database.Sql;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;

/** Lists a user's delivery addresses for the export of their data. Blocks on the database. Thread-safe. */
@Singleton
public final class AddressBook {

    private static final String OF_USER = "select address from addresses where user_id = ? order by digest";
    private static final String LENGTH =
            "select coalesce(sum(length(address)), 0) as length from addresses where user_id = ?";

    private final DataSource database;

    AddressBook(DataSource database) {
        this.database = database;
    }

    /** Returns the number of characters that {@link #jsonOf} would return. */
    public long lengthOf(UUID user) throws SQLException {
        return Sql.select(database, LENGTH, row -> row.number("length"), user).getFirst();
    }

    /** Returns each address as the JSON that is stored. */
    public List<String> jsonOf(UUID user) throws SQLException {
        return Sql.select(database, OF_USER, row -> row.text("address"), user);
    }
}
