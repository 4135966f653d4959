package dev.warren.users.storage;

import dev.warren.events.OrderId;
import dev.warren.messaging.database.Sql;
import dev.warren.users.domain.Reservation;
import dev.warren.users.domain.User;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** Who has registered, for reading, newest first, without those who are erased where it does not say otherwise. Every method blocks on the database; thread-safe. */
@Singleton
public final class Users {

    private static final String PAGE = "name is not null and user_id < ? order by user_id desc limit ?";

    private static final String PAGE_OF_ONE = "user_id = ? and user_id < ? limit ?";

    private static final String ADDRESS = "lower(email) collate \"C\" between lower(?) and lower(?)";

    /** Materialized, or the planner may read all users in the order of their ids. */
    private static final String WITH_EMAIL = """
            user_id = any(array(
                with found as materialized (select user_id from accounts where lower(email) collate "C" = lower(?))
                select user_id from found where user_id between ? and ? and user_id < ? order by user_id desc limit ?))
            order by user_id desc""";

    private static final String LAST_LETTER = Character.toString(Character.MAX_CODE_POINT);
    private static final String WHOLE_NAME = "lower(name) = lower(?)";
    private static final String WORDS_OF_NAME = "name_words(plain_name(name)) @@ ?::tsquery";
    static final UUID ABOVE_ALL = new UUID(-1, -1);

    private final DataSource database;

    Users(DataSource database) {
        this.database = database;
    }

    /** Also somebody who is erased. */
    public Optional<User> find(UUID userId) throws SQLException {
        return UserRows.TABLE.select(database, "user_id = ?", userId).stream().findFirst();
    }

    /** Returns the user's newest orders whose credit step is done. */
    public Set<OrderId> newestOrders(UUID userId) throws SQLException {
        return ReservationRows.TABLE.select(database, ReservationRows.NEWEST_OF_USER, userId).stream()
                .map(Reservation::orderId)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * @param owner who is the only one to be listed; empty for everybody
     * @param below the last id of the page before, if any
     */
    public List<User> page(Optional<UUID> owner, Optional<UUID> below, int limit) throws SQLException {
        return owner.isEmpty()
                ? UserRows.TABLE.select(database, PAGE, below.orElse(ABOVE_ALL), limit)
                : UserRows.TABLE.select(database, PAGE_OF_ONE, owner.get(), below.orElse(ABOVE_ALL), limit);
    }

    /** Like {@link #page}, for the users with this email address, whatever its case. */
    public List<User> pageWithEmail(String email, Optional<UUID> owner, Optional<UUID> below, int limit)
            throws SQLException {
        return UserRows.TABLE.select(
                database,
                WITH_EMAIL,
                email,
                owner.orElse(new UUID(0, 0)),
                owner.orElse(ABOVE_ALL),
                below.orElse(ABOVE_ALL),
                limit);
    }

    /**
     * Returns the users whose address begins with the text, or whose name matches it as {@link NameQuery} describes.
     * A whole address finds only its owner. So does a whole name, if the other matches reach the limit.
     */
    public List<UUID> search(String text, int limit) throws SQLException {
        if (text.contains("@")) {
            var exactly = ids(ADDRESS + " or " + WHOLE_NAME, limit, text, text, text);
            return exactly.isEmpty() ? ids(ADDRESS, limit, text, text + LAST_LETTER) : exactly;
        }
        String plain = Sql.select(database, "select plain_name(?) as plain", row -> row.text("plain"), text)
                .getFirst();
        // In one query, a common beginning of an address would make PostgreSQL compute the words of every name.
        var found = Stream.concat(
                        ids(ADDRESS, limit, text, text + LAST_LETTER).stream(),
                        ids(WHOLE_NAME + " or " + WORDS_OF_NAME, limit, text, NameQuery.of(plain)).stream())
                .distinct()
                .limit(limit)
                .toList();
        if (found.size() < limit) {
            return found;
        }
        var exactly = ids(WHOLE_NAME, limit, text);
        return exactly.isEmpty() ? found : exactly;
    }

    private List<UUID> ids(String condition, int limit, Object... values) throws SQLException {
        return Sql.select(
                database,
                "with found as materialized (select user_id from accounts where %s) select user_id from found limit %s"
                        .formatted(condition, limit),
                row -> row.id("user_id"),
                values);
    }
}
