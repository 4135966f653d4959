package dev.warren.system.shop;

import dev.warren.local.internal.system.DatabaseRole;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * How to connect to the database of a service.
 *
 * @param url without credentials, so that it may be shown and logged
 * @param owner the role that creates the tables, if it is another one
 */
public record DatabaseAccess(String url, DatabaseRole application, Optional<DatabaseRole> owner) {
    private static final Set<String> CREDENTIALS = Set.of("user", "password", "owner", "ownerPassword");

    /** Reads a JDBC URL, which can have the further parameters {@code owner} and {@code ownerPassword}. */
    public static DatabaseAccess of(String given) {
        String[] halves = given.split("\\?", 2);
        var others = new StringJoiner("&", "?", "").setEmptyValue("");
        var credentials = new HashMap<String, String>();
        for (String parameter : halves.length == 1 ? new String[0] : halves[1].split("&")) {
            String[] pair = parameter.split("=", 2);
            if (CREDENTIALS.contains(pair[0])) {
                credentials.put(pair[0], pair.length == 1 ? "" : pair[1]);
            } else {
                others.add(parameter);
            }
        }
        UnaryOperator<String> value =
                name -> URLDecoder.decode(credentials.getOrDefault(name, ""), StandardCharsets.UTF_8);
        return new DatabaseAccess(
                halves[0] + others,
                new DatabaseRole(value.apply("user"), value.apply("password")),
                credentials.containsKey("owner")
                        ? Optional.of(new DatabaseRole(value.apply("owner"), value.apply("ownerPassword")))
                        : Optional.empty());
    }

    public PGSimpleDataSource asApplication() {
        return dataSource(url, application);
    }

    public PGSimpleDataSource asOwner() {
        return dataSource(url, owner.orElse(application));
    }

    static PGSimpleDataSource dataSource(String url, DatabaseRole role) {
        var database = new PGSimpleDataSource();
        database.setURL(url);
        database.setUser(role.name());
        database.setPassword(role.password());
        return database;
    }
}
