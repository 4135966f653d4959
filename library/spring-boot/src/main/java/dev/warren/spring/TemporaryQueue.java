package dev.warren.spring;

import com.rabbitmq.client.Channel;
import dev.warren.internal.support.Routes;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import org.springframework.amqp.core.Binding;
import org.springframework.amqp.core.Queue;

/** A listener's {@code Queue} bean that Warren declares and binds on the consuming connection. */
record TemporaryQueue(Queue queue, List<Binding> bindings) implements Routes.Temporary {

    @Override
    public void declare(Channel channel) throws IOException {
        var arguments = new HashMap<>(queue.getArguments());
        if (queue.isExclusive()) {
            // Older AnonymousQueues have it, and RabbitMQ 4.3 refuses it. An exclusive queue is local anyway.
            arguments.remove("x-queue-master-locator");
        }
        // An exclusive queue ends with its connection. Auto-delete would also end it during a pause or an outage.
        boolean autoDelete = queue.isAutoDelete() && !queue.isExclusive();
        channel.queueDeclare(queue.getName(), queue.isDurable(), queue.isExclusive(), autoDelete, arguments);
    }

    @Override
    public void bind(Channel channel) throws IOException {
        for (Binding binding : bindings) {
            channel.queueBind(queue.getName(), binding.getExchange(), binding.getRoutingKey(), binding.getArguments());
        }
    }
}
