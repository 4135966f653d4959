package dev.warren.users.storage;

import dev.warren.messaging.database.Sql;
import dev.warren.users.domain.User;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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
    private static final String LAST_LETTER = Character.toString(Character.MAX_CODE_POINT);
    /** As the index accounts_by_name has it. */
    private static final String PLAIN = "lower(case when length('é') = octet_length('é') then %1$s"
            + " else regexp_replace(normalize(%1$s, NFKD), '[\\u0300-\\u036f]', '', 'g') end)";

    private static final String NAME = "to_tsvector('simple', %s) @@ to_tsquery('simple', %s)"
            .formatted(PLAIN.formatted("name"), PLAIN.formatted("?"));
    static final UUID ABOVE_ALL = new UUID(-1, -1);

    private final DataSource database;

    Users(DataSource database) {
        this.database = database;
    }

    /** Also somebody who is erased. */
    public Optional<User> find(UUID userId) throws SQLException {
        return UserRows.TABLE.select(database, "user_id = ?", userId).stream().findFirst();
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

    /** Those whose address begins so, or who have a word in their name for each that begins so; a whole address finds its own alone. */
    public List<UUID> search(String text, int limit) throws SQLException {
        if (text.contains("@")) {
            var exactly = ids(ADDRESS, limit, text, text);
            return exactly.isEmpty() ? ids(ADDRESS, limit, text, text + LAST_LETTER) : exactly;
        }
        String words = Stream.of(
                        Normalizer.normalize(text, Normalizer.Form.NFKC).split("[^\\p{L}\\p{M}\\p{Nd}]+"))
                .filter(it -> !it.isEmpty())
                .map(Users::spellings)
                .collect(Collectors.joining(" & "));
        return ids(ADDRESS + " or " + NAME, limit, text, text + LAST_LETTER, words, words);
    }

    /** A database of the locale C knows the cases of Latin letters only. */
    private static String spellings(String word) {
        String lower = word.toLowerCase(Locale.ROOT);
        int first = lower.offsetByCodePoints(0, 1);
        return Stream.of(
                        lower,
                        word.toUpperCase(Locale.ROOT),
                        lower.substring(0, first).toUpperCase(Locale.ROOT) + lower.substring(first))
                .map(it -> "' " + it + "':*")
                .collect(Collectors.joining(" | ", "(", ")"));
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
