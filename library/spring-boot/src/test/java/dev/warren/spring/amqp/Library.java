package dev.warren.spring.amqp;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.warren.Event;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.requests.Request;
import dev.warren.spring.WarrenCustomizer;
import dev.warren.spring.WarrenListener;
import dev.warren.spring.WarrenTemplate;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.amqp.core.AnonymousQueue;
import org.springframework.amqp.core.Binding;
import org.springframework.amqp.core.BindingBuilder;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.core.TopicExchange;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.support.AmqpHeaders;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.messaging.Message;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** An application after each recipe of the migration page. */
@EnableAutoConfiguration(exclude = {HibernateJpaAutoConfiguration.class, DataJpaRepositoriesAutoConfiguration.class})
class Library {
    static final Request<Loan, Integer> DAYS = new Request<>("loan.days.v1", Loan.class, Integer.class);

    @Event("loan.changed.v1")
    record Loan(String book) {}

    @Event("loan.reminded.v1")
    record Reminder(String book) {}

    @Event("loan.noted.v1")
    record Note(String text) {}

    @Event("book.lost.v1")
    record BookId(@JsonValue long value) {
        @JsonCreator
        BookId {}
    }

    static class Shelves {
        @Autowired
        JdbcTemplate database;

        @Transactional
        public void add(String book) {
            database.update("insert into shelved values (?)", book);
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void separately() {}

        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public void outside() {}

        @Transactional(propagation = Propagation.NEVER)
        public void never() {}
    }

    static class Listeners {
        @Autowired
        Shelves shelves;

        final List<String> handled = new CopyOnWriteArrayList<>();

        @Autowired
        WarrenTemplate warren;

        List<String> handled() {
            return handled;
        }

        @WarrenListener(
                queues = {"${library.queue}", "#{'renewed'}"},
                transactional = false)
        public void lend(Loan loan) {
            handled.add("lend " + loan.book());
        }

        @WarrenListener(queues = "returned", transactional = false)
        public void takeBack(Loan loan) {
            handled.add("take back " + loan.book());
        }

        @WarrenListener(queues = "#{evictions}", transactional = false, retries = 1, retryDelay = "10ms")
        public void evict(Loan loan, MessageMetadata message) {
            if (message.attempt() == 1) {
                throw new IllegalStateException("the cache is busy");
            }
            handled.add("evict " + loan.book());
        }

        @WarrenListener(queues = "shelving", transactional = false, retries = 0)
        public void shelve(Loan steps) {
            for (String step : steps.book().split(" ", -1)) {
                switch (step) {
                    case "separately" -> shelves.separately();
                    case "outside" -> shelves.outside();
                    case "never" -> shelves.never();
                    default -> shelves.add(step);
                }
            }
            handled.add("shelve " + steps.book());
        }

        @WarrenListener(queues = "audited", retries = 0)
        @Transactional
        public void audit(Loan loan) {
            shelves.add(loan.book());
            shelves.separately();
            if (loan.book().equals("never")) {
                shelves.never();
            }
            handled.add("audit " + loan.book());
        }

        @WarrenListener(queues = "labelled", retries = 1, retryDelay = "10ms")
        @Transactional
        public void label(
                Message<Loan> loan,
                @Header("genres") List<String> genres,
                @Header("floor") long floor,
                @Header(name = "contentType", required = false) String contentType,
                MessageMetadata message) {
            var headers = loan.getHeaders();
            handled.add(List.of(
                            genres.getLast(),
                            floor,
                            contentType,
                            headers.get("floor", Integer.class),
                            headers.get("priority", Integer.class),
                            headers.get(AmqpHeaders.RECEIVED_ROUTING_KEY),
                            headers.get(AmqpHeaders.CORRELATION_ID),
                            headers.get(AmqpHeaders.REPLY_TO))
                    .toString());
            if (message.attempt() == 1) {
                throw new IllegalStateException("the printer is busy");
            }
        }

        @WarrenListener(queues = "lost", transactional = false)
        public void lose(BookId book) {
            handled.add("lose " + book.value());
        }

        @RabbitListener(queues = "notes")
        @Transactional
        public void forward(String text) {
            warren.publish(new Note(text));
        }

        @WarrenListener
        public void note(Note note) {
            handled.add("note " + note.text());
        }

        /** Was a {@code Function<Loan, Reminder>} of Spring Cloud Stream, in the group "desk". */
        @WarrenListener(queues = "overdue.desk")
        @Transactional
        public void remind(Loan loan) {
            warren.publish(new Reminder(loan.book()));
        }
    }

    @Bean
    static Shelves shelves() {
        return new Shelves();
    }

    @Bean
    static Listeners listeners() {
        return new Listeners();
    }

    @Bean
    static WarrenCustomizer customizer() {
        return service -> service.answers(DAYS, loan -> loan.book().length())
                .publishes(Reminder.class, to -> to.exchange("reminders").routingKey("reminders"));
    }

    @Bean
    static Declarables topology() {
        var overdue = new TopicExchange("overdue");
        var desk = new Queue("overdue.desk");
        var reminders = new TopicExchange("reminders");
        var mail = new Queue("reminders.mail");
        return new Declarables(
                new Queue("lent"),
                new Queue("renewed"),
                new Queue("returned"),
                new Queue("lost"),
                new Queue("shelving"),
                new Queue("audited"),
                new Queue("labelled"),
                new Queue("notes"),
                new Queue("forgotten"),
                overdue,
                desk,
                BindingBuilder.bind(desk).to(overdue).with("#"),
                reminders,
                mail,
                BindingBuilder.bind(mail).to(reminders).with("#"));
    }

    @Bean
    static TopicExchange changes() {
        return new TopicExchange("changes");
    }

    @Bean
    static Queue evictions() {
        return new AnonymousQueue();
    }

    @Bean
    static Binding evictionsBinding(Queue evictions, TopicExchange changes) {
        return BindingBuilder.bind(evictions).to(changes).with("#");
    }

    /** Makes Spring AMQP declare the exclusive queue on its own connection before Warren starts. */
    @Bean
    static SmartInitializingSingleton earlyConnection(RabbitTemplate rabbit) {
        return () -> rabbit.execute(channel -> channel.isOpen());
    }
}
