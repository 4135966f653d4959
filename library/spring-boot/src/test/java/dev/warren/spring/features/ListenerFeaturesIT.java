package dev.warren.spring.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.messaging.recovery.Gap;
import dev.warren.saga.SagaDefinition;
import dev.warren.spring.WarrenTemplate;
import jakarta.persistence.EntityManagerFactory;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Role;
import org.springframework.context.annotation.Scope;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The listener features that are honoured, in an application with JPA. */
@Tag("slow")
class ListenerFeaturesIT {
    static final List<String> COMMITTED = new CopyOnWriteArrayList<>();

    private static TestVhost vhost;
    private static ConfigurableApplicationContext application;
    private static WarrenTemplate warren;
    private static JdbcTemplate database;

    @SpringBootApplication
    @EnableResilientMethods
    @EnableJpaRepositories(considerNestedRepositories = true)
    @Import({Features.class, Features.Derived.class, Callers.class, Callers.Ledger.class})
    static class Application {
        @Bean
        @Primary
        PlatformTransactionManager transactionManager(EntityManagerFactory entities) {
            return new JpaTransactionManager(entities);
        }

        @Bean
        PlatformTransactionManager jdbc(DataSource pool) {
            return new JdbcTransactionManager(pool);
        }

        @Bean
        static SagaDefinition<Features.Basket> basket() {
            return Features.BASKET;
        }

        @Bean
        @Scope("prototype")
        Features.Prototype prototype() {
            return new Features.Prototype();
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Advisor fallback(ObjectProvider<JdbcTemplate> notes) {
            MethodInterceptor swallow = call -> {
                try {
                    return call.proceed();
                } catch (RuntimeException e) {
                    notes.getObject().update("insert into notes values ('swallowed fallback')");
                    return null;
                }
            };
            return new DefaultPointcutAdvisor(
                    AnnotationMatchingPointcut.forMethodAnnotation(Features.Swallowing.class), swallow);
        }
    }

    @BeforeAll
    static void start() throws InterruptedException {
        var tables = TestDatabase.fresh();
        vhost = TestBroker.freshVhost();
        application = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=features",
                        "feature.timeout=1",
                        "spring.jpa.hibernate.ddl-auto=create",
                        "spring.datasource.url=" + tables.jdbcUrl(),
                        "spring.datasource.username=" + tables.owner(),
                        "spring.datasource.password=" + tables.password(),
                        "spring.rabbitmq.addresses=" + vhost.amqpUri())
                .run();
        warren = application.getBean(WarrenTemplate.class);
        database = application.getBean(JdbcTemplate.class);
        database.execute("create table notes (text text); insert into counter (id, calls) values ('one', 0)");
        warren.warren().awaitBroker(Await.LIMIT);
    }

    @AfterAll
    static void stop() {
        application.close();
        vhost.close();
    }

    private static TransactionTemplate transaction() {
        return new TransactionTemplate(application.getBean(PlatformTransactionManager.class));
    }

    private static void publish(Object... events) {
        transaction()
                .executeWithoutResult(status ->
                        List.of(events).forEach(it -> warren.publish(it, Map.of("count", "7"))));
    }

    private static List<String> notes(String prefix) {
        return database.queryForList("select text from notes where text ^@ ?", String.class, prefix);
    }

    private static void awaitNotes(String prefix, String... expected) {
        await().untilAsserted(() -> assertThat(notes(prefix)).containsExactlyInAnyOrder(expected));
    }

    private static List<DeadLetter> parked(String name) throws SQLException {
        return warren.deadLetters().list(Filter.PARKED, Optional.empty(), 100).stream()
                .filter(it -> ("feature." + name + ".v1").equals(it.type()))
                .toList();
    }

    private static List<String> awaitReasons(String name, int count) {
        return await().until(() -> parked(name), it -> it.size() == count).stream()
                .map(DeadLetter::reason)
                .toList();
    }

    @Test
    void isolation() {
        publish(new Features.Isolated("isolated"));

        awaitNotes("isolated", "isolated serializable");
    }

    @Test
    void the_isolation_of_a_called_method_is_honoured_or_the_attempt_fails() {
        Stream.of("usual", "separate", "method", "template", "subclass", "repository")
                .forEach(it -> publish(new Callers.Calling("called " + it)));
        publish(new Callers.CallingStrictly("called strictly"));

        assertThat(awaitReasons("calling", 4))
                .allMatch(it -> it.contains("transactional = false"))
                .anyMatch(it -> it.contains("Ledger.repeatable needs the isolation level REPEATABLE_READ"))
                .anyMatch(it -> it.contains("Counters.count needs"))
                .anyMatch(it -> it.matches(".*TransactionTemplate.*SERIALIZABLE.*"));
        awaitNotes(
                "called",
                "called usual read committed",
                "called separate serializable",
                "called strictly serializable");
    }

    @Test
    void the_dead_letter_of_a_listener_that_catches_a_failure_names_the_remedy() {
        publish(new Callers.Catching("caught refusal"), new Callers.Catching("caught sql"));

        assertThat(awaitReasons("catching", 2))
                .allMatch(it -> it.contains("transactional = false"))
                .anyMatch(it -> it.contains("noRollbackFor"))
                .anyMatch(it -> it.contains("22012"));
        assertThat(notes("caught")).isEmpty();
    }

    @Test
    void the_exceptions_of_spring_amqp_reject_or_acknowledge_at_the_first_call() throws Exception {
        Stream.of("rejected", "acknowledged", "acknowledged by the service")
                .forEach(it -> publish(new Callers.Signalling("signal " + it)));
        publish(
                new Callers.SignallingOutside("outside rejected"),
                new Callers.SignallingOutside("outside acknowledged"));
        publish(
                new Callers.SignallingInOrder("a", "signal acknowledged first"),
                new Callers.SignallingInOrder("a", "signal second"));

        awaitNotes("signal", "signal acknowledged read committed", "signal second read committed");
        warren.warren().awaitIdle(Await.LIMIT);
        assertThat(awaitReasons("signalling", 1).getFirst()).contains("malformed");
        assertThat(awaitReasons("signalling-outside", 1).getFirst()).contains("malformed");
        assertThat(parked("signalling-in-order")).isEmpty();
        assertThat(Callers.CALLS)
                .filteredOn(it -> !it.endsWith("first"))
                .hasSize(5)
                .doesNotHaveDuplicates();
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void a_misspelled_event_is_parked_and_logged_with_its_trace_id(CapturedOutput log) throws SQLException {
        publish(new Features.Misspelled("traced", null));

        assertThat(awaitReasons("misspelled", 1).getFirst())
                .as("a saga's event")
                .contains("\"ITEM\" is unknown");
        DeadLetter letter =
                warren.deadLetters().find(parked("misspelled").getFirst().id());
        String trace = String.valueOf(letter.properties().getHeaders().get("traceparent"));
        await().untilAsserted(() -> assertThat(log.getAll().lines())
                .anyMatch(it -> it.contains("feature.misspelled.v1") && it.contains(trace.split("-")[1])));
    }

    @Test
    void an_event_whose_effect_was_undone_is_recovered() throws Exception {
        publish(new Features.Isolated("recovered"));
        awaitNotes("recovered", "recovered serializable");
        // The journal may receive its copy after the listener.
        warren.warren().awaitIdle(Await.LIMIT);
        database.update("""
                with undone as (delete from notes where text ^@ 'recovered' returning xmin)
                delete from inbox where xmin::text in (select xmin::text from undone)""");

        warren.recovery().suspect(Instant.now());
        Gap gap = warren.recovery().gap().orElseThrow();
        warren.recovery().recover(gap.id(), "alice");

        assertThat(gap.missing()).isOne();
        awaitNotes("recovered", "recovered serializable");
    }

    @Test
    void timeout() {
        publish(new Features.Slow("slow"));

        awaitReasons("slow", 1);
        assertThat(notes("slow")).isEmpty();
    }

    @Test
    void read_only() {
        publish(new Features.Read("reader", false), new Features.Read("writer", true));

        assertThat(awaitReasons("read", 1).getFirst()).contains("remove readOnly");
        await().until(() -> COMMITTED.contains("reader on"));
        assertThat(notes("writer")).isEmpty();
    }

    @Test
    void rollback_rules() throws Exception {
        publish(new Features.Kept("kept", true), new Features.Kept("undone", false));
        publish(new Features.KeptByJakarta("jakarta 1"), new Features.KeptByJakarta("jakarta 2"));

        assertThat(awaitReasons("kept", 2)).anyMatch(it -> it.contains("declined"));
        awaitReasons("kept-by-jakarta", 2);
        for (DeadLetter letter : parked("kept")) {
            if (letter.reason().contains("no-rollback rule")) {
                assertThatThrownBy(() -> warren.deadLetters().redrive(letter.id(), false, "alice"))
                        .hasMessageContaining("already handled");
            } else {
                warren.deadLetters().redrive(letter.id(), false, "alice");
            }
        }
        warren.warren().awaitIdle(Await.LIMIT);
        assertThat(notes("kept")).as("neither retried nor redriven").hasSize(1);
        assertThat(notes("undone")).isEmpty();
        assertThat(notes("jakarta")).containsExactlyInAnyOrder("jakarta 1", "jakarta 2");
    }

    @Test
    void transaction_manager() {
        publish(new Features.Elsewhere("manager"));

        awaitNotes("manager", "manager repeatable read");
    }

    @Test
    void futures_and_reactive_types() {
        publish(new Features.Later("async future", false), new Features.Later("async failed", true));
        publish(new Features.Reactive("async mono", false), new Features.Reactive("async failed", true));

        assertThat(awaitReasons("future", 1).getFirst()).contains("the mail server is down");
        assertThat(awaitReasons("reactive", 1).getFirst()).contains("the mail server is down");
        awaitNotes("async", "async future", "async mono");
    }

    @Test
    void other_results() {
        publish(new Features.Valued("valued"));

        awaitNotes("valued", "valued");
    }

    @Test
    void headers() {
        publish(new Features.Headed("header"), new Features.Wrapped("header of message"));
        transaction().executeWithoutResult(status -> warren.publish(new Features.Headed("header missing")));

        awaitNotes("header", "header 7 kg Optional.empty 7", "header of message 7");
        assertThat(awaitReasons("headed", 1).getFirst()).contains("The header count is missing");
    }

    @Test
    void validation() {
        publish(new Features.Validated("valid", "Ada"), new Features.Validated("valid not", " "));

        assertThat(awaitReasons("validated", 1).getFirst()).contains("NotBlank.event.name");
        awaitNotes("valid", "valid");
    }

    @Test
    void generic_types() {
        publish(new Features.Generic<>("generic", new Features.Line(42)), new Features.Inherited("a"));

        awaitNotes("generic", "generic 42");
        awaitNotes("inherited", "inherited Inherited[id=a]");
    }

    @Test
    void sealed_types() {
        publish(new Features.Circle("a"), new Features.Square("b"));

        awaitNotes("shape", "shape Circle[id=a]", "shape Square[id=b]");
    }

    @Test
    void prototype_beans() {
        publish(new Features.ForPrototype("prototype"));

        awaitNotes("prototype", "prototype");
    }

    @Test
    void advice_that_repeats() throws InterruptedException {
        publish(new Features.Repeated("repeated"));

        await().until(() -> notes("repeated").contains("repeated echo 3"));
        warren.warren().awaitIdle(Await.LIMIT);
        assertThat(notes("repeated")).containsExactlyInAnyOrder("repeated call 3", "repeated echo 3");
        assertThat(database.queryForObject("select calls from counter", Integer.class))
                .isOne();
        assertThat(COMMITTED).filteredOn(it -> it.startsWith("repeated")).containsExactly("repeated 3");
    }

    @Test
    void listeners_take_part_in_a_saga_with_each_construct() throws Exception {
        transaction()
                .executeWithoutResult(
                        status -> warren.startSaga(Features.BASKET, new Features.Basket("basket", List.of())));
        publish(new Features.Added("basket", "ink"));

        awaitNotes("basket", "basket pen", "basket ink", "basket reminder", "basket bag", "basket seal");
    }

    @Test
    void advice_that_swallows() {
        publish(new Features.Swallowed("swallowed"));

        awaitNotes("swallowed", "swallowed fallback");
    }

    @Test
    void publishing_in_a_read_only_transaction_is_refused() {
        var readOnly = transaction();
        readOnly.setReadOnly(true);

        assertThatThrownBy(() -> readOnly.executeWithoutResult(status -> warren.publish(new Features.Echoed("no"))))
                .hasMessageContainingAll("read-only", "readOnly");
    }
}
