package dev.warren.versions.differential;

import dev.warren.Event;
import dev.warren.spring.WarrenCustomizer;
import dev.warren.spring.WarrenListener;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.amqp.core.BindingBuilder;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.FanoutExchange;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.annotation.RabbitHandler;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.support.converter.DefaultClassMapper;
import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.messaging.handler.annotation.Header;

/**
 * Three classes share an exchange, and their listeners select by {@code __TypeId__}. The converter maps an id to one of
 * the classes. The listeners before and after the move both get every message.
 */
@EnableAutoConfiguration
@Import({SharedQueue.OneBefore.class, SharedQueue.TwoBefore.class, SharedQueue.After.class})
class SharedQueue {
    static final String EXCHANGE = "carts";
    static final List<String> before = new CopyOnWriteArrayList<>();
    static final List<String> after = new CopyOnWriteArrayList<>();

    /** It has no {@code equals}, so two readings of a set of them differ in their order. */
    public static class Line {
        public String sku = "";
    }

    @Event("cart.filled.v1")
    record Filled(String cart, Set<Line> lines) {
        static Filled sample(String cart) {
            var lines = new HashSet<Line>();
            for (String sku : List.of("pen", "ink", "pad", "map", "cup")) {
                var line = new Line();
                line.sku = sku;
                lines.add(line);
            }
            return new Filled(cart, lines);
        }

        @Override
        public String toString() {
            return "Filled " + cart + lines.stream().map(it -> it.sku).sorted().toList();
        }
    }

    @Event("cart.emptied.v1")
    record Emptied(String cart) {}

    @Event("cart.viewed.v1")
    record Viewed(String cart) {}

    @RabbitListener(queues = "one.before")
    static class OneBefore {
        @RabbitHandler
        void filled(Filled filled, @Header(name = "shop", required = false) Integer shop) {
            before.add("one " + filled + " in shop " + shop);
        }

        @RabbitHandler(isDefault = true)
        void other(Object other) {
            before.add("skipped");
        }
    }

    @RabbitListener(queues = "two.before")
    static class TwoBefore {
        @RabbitHandler
        void filled(Filled filled) {
            before.add("two " + filled);
        }

        @RabbitHandler
        void emptied(Emptied emptied) {
            before.add("two " + emptied);
        }

        @RabbitHandler(isDefault = true)
        void other(Object other) {
            before.add("skipped");
        }
    }

    static class After {
        @WarrenListener(queues = "one.after", transactional = false)
        void one(Filled filled, @Header(name = "shop", required = false) Integer shop) {
            after.add("one " + filled + " in shop " + shop);
        }

        @WarrenListener(queues = "two.after", transactional = false)
        void filled(Filled filled) {
            after.add("two " + filled);
        }

        @WarrenListener(queues = "two.after", transactional = false)
        void emptied(Emptied emptied) {
            after.add("two " + emptied);
        }
    }

    @Bean
    static MessageConverter converter(BeanFactory beans) {
        var classes = new DefaultClassMapper();
        classes.setTrustedPackages(SharedQueue.class.getPackageName());
        classes.setIdClassMapping(Map.of("emptied", Emptied.class));
        classes.afterPropertiesSet();
        MessageConverter converter = Converter.CAMEL_CASE_BEAN.create(beans);
        new BeanWrapperImpl(converter).setPropertyValue("classMapper", classes);
        return converter;
    }

    @Bean
    static RabbitTemplate rabbitTemplate(ConnectionFactory connections, MessageConverter converter) {
        var template = new RabbitTemplate(connections);
        template.setChannelTransacted(true);
        template.setMessageConverter(converter);
        template.setBeforePublishPostProcessors(message -> {
            message.getMessageProperties().setHeader("shop", 7);
            return message;
        });
        return template;
    }

    @Bean
    static Declarables topology() {
        var exchange = new FanoutExchange(EXCHANGE);
        var all = new Declarables(exchange);
        for (String name : List.of("one.before", "two.before", "one.after", "two.after")) {
            var queue = new Queue(name);
            all.getDeclarables().addAll(List.of(queue, BindingBuilder.bind(queue).to(exchange)));
        }
        return all;
    }

    @Bean
    static WarrenCustomizer movedPublisher() {
        return service -> List.of(Filled.class, Emptied.class, Viewed.class)
                .forEach(it -> service.publishes(it, to -> to.exchange(EXCHANGE)));
    }
}
