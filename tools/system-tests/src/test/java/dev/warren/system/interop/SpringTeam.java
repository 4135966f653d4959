package dev.warren.system.interop;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.amqp.core.Binding;
import org.springframework.amqp.core.Binding.DestinationType;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.FanoutExchange;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.core.TopicExchange;
import org.springframework.amqp.rabbit.annotation.EnableRabbit;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.support.converter.Jackson2JsonMessageConverter;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** A Spring AMQP application that owns the exchanges and queues, and knows nothing about Warren. */
@Configuration(proxyBeanMethods = false)
@EnableRabbit
class SpringTeam {

    public record NewOrder(String reference, int quantity) {}

    public record Shipment(String reference) {}

    final Set<String> shipped = ConcurrentHashMap.newKeySet();

    @RabbitListener(queues = "spring.shipped")
    void onShipment(Shipment shipment) {
        shipped.add(shipment.reference());
    }

    @Bean
    Declarables topology() {
        return new Declarables(
                new TopicExchange("orders"),
                new FanoutExchange("shipments"),
                new Queue("shipping.orders"),
                new Queue("spring.shipped"),
                new Queue("node.shipped"),
                new Binding("shipping.orders", DestinationType.QUEUE, "orders", "order.*", null),
                new Binding("spring.shipped", DestinationType.QUEUE, "shipments", "", null),
                new Binding("node.shipped", DestinationType.QUEUE, "shipments", "", null));
    }

    @Bean
    RabbitAdmin admin(ConnectionFactory broker) {
        return new RabbitAdmin(broker);
    }

    @Bean
    RabbitTemplate template(ConnectionFactory broker) {
        var template = new RabbitTemplate(broker);
        template.setMessageConverter(new Jackson2JsonMessageConverter());
        return template;
    }

    @Bean
    SimpleRabbitListenerContainerFactory rabbitListenerContainerFactory(ConnectionFactory broker) {
        var containers = new SimpleRabbitListenerContainerFactory();
        containers.setConnectionFactory(broker);
        containers.setMessageConverter(new Jackson2JsonMessageConverter());
        return containers;
    }
}
