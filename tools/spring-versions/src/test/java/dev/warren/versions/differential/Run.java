package dev.warren.versions.differential;

import static org.awaitility.Awaitility.await;

import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.spring.WarrenTemplate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.amqp.core.AnonymousQueue;
import org.springframework.amqp.core.MessageProperties;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;

/** Runs the generated application on a fresh database and broker, and sends each scenario's sample to it. */
final class Run {
    static final Duration LIMIT = Duration.ofMinutes(2);

    record Row(String step, String payload) {}

    /** What one scenario has left in the tables. */
    record Result(String sent, List<Row> rows, List<String> deadLetters) {}

    private final AtomicInteger consumedBySpring = new AtomicInteger();
    private final List<Scenario> scenarios;
    private final Converter converter;
    private final boolean isMoved;

    Run(List<Scenario> scenarios, Converter converter, boolean isMoved) {
        this.scenarios = scenarios;
        this.converter = converter;
        this.isMoved = isMoved;
    }

    /** The thread's class loader must be that of the {@link Sources}. */
    Map<Scenario, Result> results() throws Exception {
        var database = TestDatabase.fresh();
        try (var vhost = TestBroker.freshVhost();
                var context = new SpringApplicationBuilder(generated(""), generated(isMoved ? "$After" : "$Before"), Services.class)
                        .web(WebApplicationType.NONE)
                        .initializers(it -> addBeans((GenericApplicationContext) it))
                        .run(
                                arguments(
                                        database,
                                        vhost,
                                        "--spring.jackson.property-naming-strategy=" + converter.naming,
                                        "--warren.enabled=" + isMoved,
                                        "--warren.publishes=moved"))) {
            var tables = context.getBean(JdbcTemplate.class);
            tables.execute("create table results (scenario text, step text, payload text)");
            sendAndWait(context);
            return scenarios.stream().collect(Collectors.toMap(it -> it, it -> result(it, tables)));
        }
    }

    static String[] arguments(TestDatabase database, TestVhost vhost, String... more) {
        var common = Stream.of(
                "--spring.config.name=none",
                "--spring.sql.init.mode=never",
                "--spring.application.name=differential",
                "--logging.level.org.springframework.amqp=error",
                "--spring.datasource.url=" + database.jdbcUrl(),
                "--spring.datasource.username=" + database.owner(),
                "--spring.datasource.password=" + database.password(),
                "--spring.rabbitmq.addresses=" + vhost.amqpUri());
        return Stream.concat(common, Stream.of(more)).toArray(String[]::new);
    }

    /** Spring AMQP itself cannot declare an older AnonymousQueue on a broker that refuses this argument. */
    private Queue anonymousQueue() {
        var queue = new AnonymousQueue();
        if (!isMoved) {
            queue.removeArgument("x-queue-master-locator");
        }
        return queue;
    }

    private void addBeans(GenericApplicationContext context) {
        for (Scenario scenario : scenarios) {
            boolean isAnonymous = scenario.layout() == Scenario.Layout.ANONYMOUS_QUEUE;
            scenario.queues()
                    .forEach(it -> context.registerBean(it, Queue.class, () -> isAnonymous ? anonymousQueue() : new Queue(it)));
        }
        if (converter != Converter.IN_THE_FACTORY) {
            context.registerBean(MessageConverter.class, () -> converter.create(context));
        }
        context.getBeanFactory().addBeanPostProcessor(new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                if (bean instanceof SimpleRabbitListenerContainerFactory factory) {
                    if (!isMoved) {
                        factory.setAdviceChain((MethodInterceptor) call -> {
                            try {
                                return call.proceed();
                            } finally {
                                consumedBySpring.incrementAndGet();
                            }
                        });
                    }
                    if (converter == Converter.IN_THE_FACTORY) {
                        factory.setMessageConverter(converter.create(context));
                    }
                }
                return bean;
            }
        });
    }

    private void sendAndWait(ConfigurableApplicationContext context) throws InterruptedException {
        var warren = context.getBean(WarrenTemplate.class);
        if (isMoved) {
            warren.warren().awaitBroker(LIMIT);
        }
        var rabbit = new RabbitTemplate(context.getBean(ConnectionFactory.class));
        rabbit.setChannelTransacted(true);
        MessageConverter writer = converter.create(context);
        for (Scenario scenario : scenarios) {
            if (isMoved && scenario.layout() == Scenario.Layout.MOVED_PUBLISHER) {
                context.getBean(TransactionTemplate.class).executeWithoutResult(it -> warren.publish(sample(scenario)));
            } else {
                for (String queue : scenario.queues()) {
                    var message = writer.toMessage(sample(scenario), new MessageProperties());
                    message.getMessageProperties().setMessageId(queue);
                    rabbit.send(context.getBean(queue, Queue.class).getName(), message);
                }
            }
        }
        if (isMoved) {
            warren.warren().awaitIdle(LIMIT);
        } else {
            int sent = scenarios.stream().mapToInt(it -> it.queues().size()).sum();
            await().atMost(LIMIT).until(() -> consumedBySpring.get() >= sent);
        }
    }

    private Result result(Scenario scenario, JdbcTemplate tables) {
        return new Result(
                sample(scenario).toString(),
                tables.query(
                        "select step, payload from results where scenario = ? order by step",
                        (row, number) -> new Row(row.getString("step"), row.getString("payload")),
                        scenario.name()),
                isMoved
                        ? tables.queryForList("select reason from dead_letters where type = ?", String.class, scenario.type())
                        : List.of());
    }

    private static Class<?> generated(String suffix) {
        return ClassUtils.resolveClassName(Sources.CLASS + suffix, null);
    }

    private static Object sample(Scenario scenario) {
        try {
            return generated("$" + scenario.name()).getMethod("sample").invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
