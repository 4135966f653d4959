package dev.warren;

import static dev.warren.ServiceOrigin.CURRENT;
import static dev.warren.ServiceOrigin.FORMAT_8;
import static dev.warren.ServiceOrigin.UNREGISTERED;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.internal.codec.FrameworkHeaders;
import dev.warren.internal.codec.MessageBody;
import dev.warren.internal.jdbc.Migrated;
import dev.warren.internal.jdbc.TableOwner;
import dev.warren.local.TestBroker;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tables are migrated before each test, as by an administrator or by another instance. */
@Tag("slow")
class JsonDefaultsIT {
    private static final String RELEASED_REGISTRATION = "insert into warren_services (name) values ('garage')";
    private static final String INSTANCE =
            "insert into warren_instances values ('garage', gen_random_uuid(), '{}', now(), true, now())";

    private final HikariDataSource pool = Migrated.pool();

    @Event("garage.parked.v1")
    record Parked(String car) {}

    @AfterEach
    void close() {
        pool.close();
    }

    private ServiceOrigin origin(String service) throws SQLException {
        return Sql.transact(pool, it -> ServiceOrigin.read(it, service));
    }

    private void execute(String... statements) throws SQLException {
        for (String statement : statements) {
            Sql.transact(pool, it -> Sql.update(it, statement));
        }
    }

    @Test
    void a_new_service_stays_new_while_its_first_instance_has_only_registered() throws SQLException {
        assertThat(origin("garage")).isEqualTo(CURRENT);

        new TableOwner(Warren.service("garage").publishes(Parked.class).participant(), pool).register();

        assertThat(origin("garage")).isEqualTo(CURRENT);
    }

    @Test
    void an_instance_shows_format_10_only_for_its_own_service_and_also_after_a_rename() throws SQLException {
        execute(RELEASED_REGISTRATION, INSTANCE, "insert into warren_services (name) values ('guest')");
        assertThat(origin("garage")).isEqualTo(CURRENT);
        assertThat(origin("guest")).isEqualTo(FORMAT_8);

        execute("update warren_services set name = 'depot' where name = 'garage'");
        assertThat(origin("depot")).isEqualTo(CURRENT);
    }

    @Test
    void tables_are_read_before_their_migration() throws SQLException {
        execute(RELEASED_REGISTRATION, "drop table warren_instances cascade");
        assertThat(origin("garage")).isEqualTo(FORMAT_8);

        execute("drop table warren_services");
        assertThat(origin("garage")).isEqualTo(UNREGISTERED);

        execute("drop table messaging_schema_history");
        assertThat(origin("garage")).isEqualTo(CURRENT);
    }

    @Test
    void a_start_that_only_migrates_also_follows_the_origin() throws Exception {
        execute(RELEASED_REGISTRATION);
        var service = new Description("garage");
        var engine = new EngineOptions(service);
        engine.database = pool;
        engine.set("messaging.migrations.only", true);
        var defaults = new JsonDefaults(service, engine);
        defaults.followOrigin(null);

        defaults.chooseForStart(Duration.ZERO);

        assertThat(service.routing.marksMapper).isFalse();
    }

    @Test
    void a_service_of_format_5_sends_no_new_header_and_keeps_its_origin() throws Exception {
        execute("insert into warren_services (name) values ('*')");
        var service = Warren.service("garage").json(new ObjectMapper()).publishes(Parked.class, to -> to.exchange(""));
        service.frameworkHeaders(Map.of(), (event, exchange, key, body) -> Map.of("__TypeId__", "parked"));
        service.keepEarlierJson("default");

        try (var vhost = TestBroker.freshVhost()) {
            service.database(pool).broker(vhost.amqpUri().toString()).start().close();
        }

        var writer = (MessageBody.Writer) service.contract().write();
        assertThat(writer.frameworkHeaders()).isSameAs(FrameworkHeaders.NONE);
        assertThat(writer.body(new Parked("A-7")).mapper().headers()).isEmpty();
        assertThat(origin("garage")).isEqualTo(FORMAT_8);
        execute("update warren_services set name = 'depot' where name = 'garage'");
        assertThat(origin("depot")).isEqualTo(FORMAT_8);
    }
}
