package dev.warren.spring;

import dev.warren.internal.amqp.QueueRefusals;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.AmqpException;
import org.springframework.amqp.core.AbstractDeclarable;
import org.springframework.amqp.core.Binding;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.core.RabbitAdmin;

/**
 * Takes the {@code Queue} beans that the broker refuses out of Spring AMQP's declarations. It stops at the first refusal,
 * so the other listeners would lack their queues and bindings. Only {@link #problem} is thread-safe.
 */
final class RefusedQueueBeans {
    private static final Logger log = LoggerFactory.getLogger(DeclarableBeans.class);

    private final QueueBeans beans;
    private final List<String> refusals = new CopyOnWriteArrayList<>();

    RefusedQueueBeans(QueueBeans beans) {
        this.beans = beans;
    }

    /** Declares each queue with a deprecated feature alone, because the broker's reason does not name it. */
    void exclude(RabbitAdmin admin) {
        List<Queue> queues = beans.all(Queue.class).stream()
                .filter(Queue::shouldDeclare)
                .filter(it -> !it.isDurable() || it.getArguments().containsKey("x-queue-master-locator"))
                .toList();
        var accepted = new ArrayList<AbstractDeclarable>(queues);
        queues.forEach(queue ->
                beans.bindings(queue).stream().filter(Binding::shouldDeclare).forEach(accepted::add));
        // Otherwise the admin would declare them all again on each new connection.
        accepted.forEach(it -> it.setShouldDeclare(false));
        try {
            for (Queue queue : queues) {
                if (isDeclaredBy(admin, queue) && isRefused(admin, queue)) {
                    accepted.remove(queue);
                    accepted.removeAll(beans.bindings(queue));
                }
            }
        } finally {
            accepted.forEach(it -> it.setShouldDeclare(true));
        }
    }

    private static boolean isDeclaredBy(RabbitAdmin admin, Queue queue) {
        Collection<?> admins = queue.getDeclaringAdmins();
        return admins.isEmpty() || admins.contains(admin) || admins.contains(admin.getBeanName());
    }

    private boolean isRefused(RabbitAdmin admin, Queue queue) {
        try {
            admin.declareQueue(queue);
            return false;
        } catch (AmqpException e) {
            String reason = QueueRefusals.reason(e).orElseThrow(() -> e);
            // An unavailable node can close the connection too, and such a declaration must be repeated.
            if (!reason.contains("deprecated")) {
                throw e;
            }
            refusals.add(QueueRefusals.describe(queue.getName(), reason) + ". Then restart the application");
            log.warn("A Queue bean is not declared, because {}", refusals.getLast());
            return true;
        }
    }

    Optional<String> problem() {
        return refusals.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", refusals));
    }
}
