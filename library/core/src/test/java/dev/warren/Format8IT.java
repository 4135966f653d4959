package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.internal.codec.Jackson2Codec;
import dev.warren.internal.jdbc.Migrated;
import dev.warren.internal.jdbc.TableOwner;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.internal.starter.Format8Check;
import dev.warren.local.TestBroker;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tables are migrated before each test, as by an administrator or by another instance. */
@Tag("slow")
class Format8IT {
    private static final String RELEASED_REGISTRATION = "insert into warren_services (name) values ('garage')";
    private static final String INSTANCE =
            "insert into warren_instances values ('garage', gen_random_uuid(), '{}', now(), true, now())";
    private static final String RELEASED_MARK =
            "insert into warren_instances select '*', id, '{FORMAT_8}', now(), true, now() from warren_services";

    private final HikariDataSource pool = Migrated.pool();

    @Event("garage.parked.v1")
    record Parked(String car) {}

    @AfterEach
    void close() {
        pool.close();
    }

    private static WarrenBuilder garage() {
        return Warren.service("garage").publishes(Parked.class, to -> to.exchange(""));
    }

    private boolean isRefused(String service) throws SQLException {
        return isRefused(service, it -> {}, it -> it.requireProperty("default"));
    }

    private boolean isRefused(String name, Consumer<Description> declare, Consumer<Format8Check> rule)
            throws SQLException {
        var service = new Description(name);
        var options = new EngineOptions(service);
        service.published.add(Parked.class);
        service.routing.destinations.put(
                Parked.class,
                new DestinationBuilder<>(Parked.class).exchange("").build());
        rule.accept(new Format8Check(new BuilderHooks(service, options)));
        declare.accept(service);
        return !Sql.transact(pool, options.tableCheck).isEmpty();
    }

    private boolean isRefusedWithOwnMapper() throws SQLException {
        return isRefused(
                "garage", it -> it.codec = new Jackson2Codec(new ObjectMapper()), it -> it.requireSameHeaders(false));
    }

    private void execute(String... statements) throws SQLException {
        for (String statement : statements) {
            Sql.transact(pool, it -> Sql.update(it, statement));
        }
    }

    @Test
    void a_new_service_stays_new_while_its_first_instance_has_only_registered() throws SQLException {
        assertThat(isRefused("garage")).isFalse();

        new TableOwner(garage().participant(), pool).register();

        assertThat(isRefused("garage")).isFalse();
    }

    @Test
    void an_instance_shows_format_10_only_for_its_own_service_and_also_after_a_rename() throws SQLException {
        execute(RELEASED_REGISTRATION, INSTANCE, "insert into warren_services (name) values ('guest')");
        assertThat(isRefused("garage")).isFalse();
        assertThat(isRefused("guest")).isTrue();

        execute("update warren_services set name = 'depot' where name = 'garage'");
        assertThat(isRefused("depot")).isFalse();
    }

    @Test
    void a_service_for_which_the_last_release_kept_the_json_is_refused() throws SQLException {
        execute(RELEASED_REGISTRATION, INSTANCE);
        assertThat(isRefusedWithOwnMapper()).isFalse();

        execute(RELEASED_MARK);

        assertThat(isRefused("garage")).isTrue();
        assertThat(isRefusedWithOwnMapper()).isTrue();
    }

    @Test
    void a_chosen_mapper_is_refused_only_if_the_headers_would_change() throws SQLException {
        execute(RELEASED_REGISTRATION);

        assertThat(isRefusedWithOwnMapper()).isTrue();
        assertThat(isRefused("garage", it -> {}, it -> it.requireSameHeaders(true)))
                .isFalse();
    }

    @Test
    void the_deployment_check_reports_the_refusal_also_before_the_migrations() throws Exception {
        execute(RELEASED_REGISTRATION);
        try (var vhost = TestBroker.freshVhost()) {
            var service = garage().database(pool)
                    .broker(vhost.amqpUri().toString())
                    .consumes(Parked.class, from -> from.queue("parked"))
                    .on(Parked.class, (event, transaction) -> {});
            var rules = new Format8Check(service.unwrap(FrameworkHooks.class));

            rules.requireSameHeaders(false);
            assertThat(service.check()).noneMatch(it -> it.startsWith("EARLIER_JSON"));

            rules.requireSameHeaders(true);
            assertThat(service.check()).anyMatch(it -> it.matches("EARLIER_JSON.*__TypeId__.*"));

            execute("drop table warren_instances cascade");
            rules.requireProperty("format-8");
            assertThat(service.check()).anyMatch(it -> it.matches("EARLIER_JSON.*Set warren.json=format-8.*"));
        }
    }

    @Test
    void a_service_of_format_5_is_refused_at_every_start_until_its_json_is_chosen() throws Exception {
        execute("insert into warren_services (name) values ('*')");
        try (var vhost = TestBroker.freshVhost()) {
            String broker = vhost.amqpUri().toString();
            var unchosen = garage().database(pool).broker(broker);
            new Format8Check(unchosen.unwrap(FrameworkHooks.class)).requireProperty("default");

            assertThatThrownBy(unchosen::start).hasMessageContaining("Set warren.json=default");
            assertThatThrownBy(unchosen::start).hasMessageContaining("Set warren.json=default");

            garage().database(pool).broker(broker).start().close();
        }
    }
}
