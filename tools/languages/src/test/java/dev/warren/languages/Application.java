package dev.warren.languages;

import static org.awaitility.Awaitility.await;

import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.spring.WarrenTemplate;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionOperations;

@SpringBootApplication
@Import({KotlinListeners.class, LombokListeners.class})
class Application {

    /** Publishes one event in each life of the application, and prints how many have been handled. */
    public static void main(String[] arguments) throws InterruptedException {
        var context = SpringApplication.run(Application.class, arguments);
        prepare(context);
        int before = notes(context).size();
        publish(context, new LombokListeners.Valued("restart", true));
        await().atMost(Await.LIMIT).until(() -> notes(context).size() > before);
        System.out.println("handled " + notes(context).size() + " in "
                + Application.class.getClassLoader().getClass().getSimpleName());
    }

    static List<String> arguments(TestDatabase database, TestVhost vhost) {
        return List.of(
                "--spring.application.name=languages",
                "--spring.datasource.url=" + database.jdbcUrl(),
                "--spring.datasource.username=" + database.owner(),
                "--spring.datasource.password=" + database.password(),
                "--spring.rabbitmq.addresses=" + vhost.amqpUri());
    }

    static void prepare(ApplicationContext context) throws InterruptedException {
        context.getBean(JdbcTemplate.class).execute("create table if not exists notes (text text)");
        context.getBean(WarrenTemplate.class).warren().awaitBroker(Await.LIMIT);
    }

    static void publish(ApplicationContext context, Object event) {
        context.getBean(TransactionOperations.class)
                .executeWithoutResult(status -> context.getBean(WarrenTemplate.class).publish(event));
    }

    static List<String> notes(ApplicationContext context) {
        return context.getBean(JdbcTemplate.class).queryForList("select text from notes", String.class);
    }
}
