package dev.warren.system.launcher;

import dev.warren.local.management.ManagementApi;
import dev.warren.local.management.ManagementApi.QueueView;
import java.util.List;
import java.util.Optional;

/** A virtual host with queues, on a broker that {@code up} did not start. Other teams may rely on it. */
public record UsedVhost(ManagementApi admin, String name, List<QueueView> queues) {

    /** An empty queue counts too, because the broker's message counts lag, and a listener may wait on it. */
    static Optional<UsedVhost> find(ManagementApi admin, String name) {
        boolean exists = admin.get("vhosts")
                .valueStream()
                .anyMatch(it -> it.path("name").asText().equals(name));
        List<QueueView> queues = exists ? admin.queues(name) : List.of();
        return queues.isEmpty() ? Optional.empty() : Optional.of(new UsedVhost(admin, name, queues));
    }

    public void delete() {
        admin.deleteVhost(name);
        System.out.println("Deleted " + this);
    }

    @Override
    public String toString() {
        return "the virtual host %s of the broker at %s (queues: %s, messages: %s, consumers: %s)"
                .formatted(
                        name,
                        admin.uri(),
                        queues.size(),
                        queues.stream().mapToLong(QueueView::messages).sum(),
                        queues.stream().mapToInt(QueueView::consumers).sum());
    }
}
