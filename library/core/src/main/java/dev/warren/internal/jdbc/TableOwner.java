package dev.warren.internal.jdbc;

import com.fasterxml.uuid.Generators;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers a service as the owner of its tables. Two services with one inbox would each skip the events that the other
 * has handled, so a second one is refused. Tables from an earlier release admit it as one of the {@link Guests}.
 * Thread-safe.
 */
public final class TableOwner {
    private static final Logger log = LoggerFactory.getLogger(TableOwner.class);
    private static final String ADMITS_GUESTS = "*";

    /** A copy of a database or a schema has the same id under another name. A failover changes neither. */
    private static final String LOCATION = "warren_services.id || " + place("tableoid");

    /** A test that empties all tables deletes the id, so only the place is left to compare. */
    private static final String IS_EMPTIED =
            "not exists (select from /*warren.*/warren_services) and substr(own, 37) = "
                    + place("/*warren.*/'warren_services'::regclass");

    /** An SQL condition that is true if the connection sees the {@link TableLocation#tables} that are bound to it. */
    static final String IS_AT_LOCATION =
            "(select exists (select from /*warren.*/warren_services where %s = own) or (%s) from (select ?::text) as given (own))"
                    .formatted(LOCATION, IS_EMPTIED);

    /** A check before the migrations runs it too, when the table may lack the column of the names. */
    private static final String SELECT = """
            select name, is_guest, %s as location, %s as server, %s as original,
                   array(select jsonb_array_elements_text(to_jsonb(warren_services) -> 'used_names')) as used
            from /*warren.*/warren_services order by name""".formatted(LOCATION, TableLocation.SERVER, OriginalNames.SQL);

    private static final String RECORD_NAMES = """
            update /*warren.*/warren_services set used_names = array_append(used_names, name)
            where name <> all(used_names)""";

    private record Registration(
            String name, boolean isGuest, String location, String server, String originalName, List<String> usedNames) {

        static Registration of(Row row) throws SQLException {
            return new Registration(
                    row.text("name"),
                    row.flag("is_guest"),
                    row.text("location"),
                    row.text("server"),
                    row.text("original"),
                    List.of((String[]) row.columns().getArray("used").getArray()));
        }
    }

    private final Participant service;
    private final DataSource database;
    private volatile @Nullable TableLocation location;

    public TableOwner(Participant service, DataSource database) {
        this.service = service;
        this.database = database;
    }

    private static String place(String table) {
        return "concat_ws(' ', '', current_database(), (pg_identify_object('pg_class'::regclass, %s, 0)).schema)"
                .formatted(table);
    }

    /** Returns why the service must not use these tables, or nothing once it is registered. */
    public List<String> register() throws SQLException {
        List<Registration> all = Sql.select(database, SELECT, Registration::of);
        if (own(all).filter(it -> it.usedNames().contains(it.name())).isEmpty()) {
            all = Sql.transact(database, this::insert);
        }
        Registration own = own(all).orElse(null);
        if (own == null) {
            return problems(all);
        }
        if (!others(all).isEmpty()) {
            log.warn(
                    "{} shares Warren's tables with {}. Each service handles its own events, but they can delay each"
                            + " other and see each other's sagas. Give each one its own messaging.schema",
                    service.name(),
                    String.join(", ", others(all)));
        }
        if (own.isGuest()) {
            Guests.add(service);
        }
        OriginalNames.add(service, own.originalName());
        location = new TableLocation(database, own.location(), own.server());
        return List.of();
    }

    private List<Registration> insert(Connection transaction) throws SQLException {
        // This mode does not block the readers, which are the transactions that publish.
        Sql.update(transaction, "lock table /*warren.*/warren_services in exclusive mode");
        List<Registration> all = Sql.select(transaction, SELECT, Registration::of);
        if (own(all).isEmpty() && problems(all).isEmpty()) {
            // Format8Check recognizes the registrations of earlier releases by the column's default, a random UUID.
            UUID id = Generators.timeBasedEpochGenerator().generate();
            String insert = "insert into /*warren.*/warren_services (name, id, is_guest) values (?, ?, ?)";
            Sql.update(transaction, insert, service.name(), id, !others(all).isEmpty());
        }
        // A refused start records them too, because the rename that follows may be that of an earlier release's row.
        Sql.update(transaction, RECORD_NAMES);
        return Sql.select(transaction, SELECT, Registration::of);
    }

    /** Returns what {@link #register} would, and changes nothing. */
    public List<String> problems(Connection connection) throws SQLException {
        return problems(Sql.select(connection, SELECT, Registration::of));
    }

    private List<String> problems(List<Registration> all) {
        // A guest with the former name of another service would share that service's inbox ids.
        boolean mayBeGuest = all.stream().anyMatch(it -> it.name().equals(ADMITS_GUESTS))
                && all.stream().noneMatch(it -> it.usedNames().contains(service.name()));
        if (own(all).isPresent() || others(all).isEmpty() || mayBeGuest) {
            return List.of();
        }
        return List.of("""
                TABLES_OF_ANOTHER_SERVICE: Warren's tables in this database belong to the service %1$s, so %2$s cannot \
                use them. Set messaging.schema to give %2$s its own tables. If %1$s was renamed, run: update \
                warren_services set name = '%2$s'""".formatted(String.join(", ", others(all)), service.name()));
    }

    private Optional<Registration> own(List<Registration> all) {
        return all.stream().filter(it -> it.name().equals(service.name())).findAny();
    }

    private List<String> others(List<Registration> all) {
        return all.stream()
                .map(Registration::name)
                .filter(name -> !name.equals(service.name()) && !name.equals(ADMITS_GUESTS))
                .toList();
    }

    /** Returns empty until the service is registered. */
    public Optional<TableLocation> location() {
        return Optional.ofNullable(location);
    }

    /** To be called when the service has stopped. */
    public void close() {
        Guests.remove(service);
        OriginalNames.remove(service);
    }
}
