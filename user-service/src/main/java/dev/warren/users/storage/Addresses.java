package dev.warren.users.storage;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.warren.events.Address;
import dev.warren.events.AddressLookup;
import dev.warren.events.AddressStore;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;

/**
 * The only copy of the delivery addresses. A trigger deletes them in the transaction that erases their user. Blocks on
 * the database; thread-safe.
 */
@Singleton
public final class Addresses {

    private static final String DIGEST = "encode(sha256(convert_to(?, 'UTF8')), 'hex')";

    /** The lock makes an erasure either come first, or see this use of the address. */
    private static final String ADD = """
            insert into addresses (id, user_id, digest, address, used_at)
            select ?, user_id, %s, ?, ? from accounts where user_id = ? and name is not null for share
            on conflict (user_id, digest) do update set used_at = excluded.used_at""".formatted(DIGEST);

    static final String LAST_USE =
            "select used_at from addresses where user_id = ? and used_at is not null order by used_at desc limit 1";

    private static final String ID = "select id from addresses where user_id = ? and digest = " + DIGEST;
    private static final String BY_ID = "select id, address from addresses where user_id = ? and id = ?";

    /** The digest is that of this mapper's output, so another form would make a repeated order look like a new one. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private final DataSource database;
    private final Clock clock;

    Addresses(DataSource database, Clock clock) {
        this.database = database;
        this.clock = clock;
    }

    /** Stores the address, unless the user has an equal one. The reply has no ID if the user is unknown or erased. */
    public AddressStore.Stored store(AddressStore request) throws SQLException, JsonProcessingException {
        UUID user = request.userId().value();
        String json = JSON.writeValueAsString(request.address());
        Instant now = Instant.ofEpochMilli(clock.millis());
        Sql.transact(database, it -> Sql.update(it, ADD, UUID.randomUUID(), json, json, now, user));
        List<UUID> ids = Sql.select(database, ID, row -> row.id("id"), user, json);
        return new AddressStore.Stored(ids.isEmpty() ? null : ids.getFirst());
    }

    /** The reply has no address if it was erased or belongs to another user. */
    public AddressLookup.Found find(AddressLookup request) throws SQLException {
        List<Address> found =
                Sql.select(database, BY_ID, Addresses::read, request.userId().value(), request.addressId());
        return new AddressLookup.Found(found.isEmpty() ? null : found.getFirst());
    }

    private static Address read(Row row) throws SQLException {
        try {
            return JSON.readValue(row.text("address"), Address.class);
        } catch (JsonProcessingException e) {
            // The cause can quote the address, and this exception is logged.
            throw new IllegalStateException("Address %s cannot be parsed; it may have been modified outside the service"
                    .formatted(row.id("id")));
        }
    }
}
