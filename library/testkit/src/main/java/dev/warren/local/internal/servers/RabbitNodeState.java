package dev.warren.local.internal.servers;

import dev.warren.local.internal.system.PrivateFile;
import dev.warren.local.internal.system.Secrets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What has to be remembered of a private node between starts, kept in {@code node.json} in its folder. The name never changes:
 * the broker keeps its data under it. {@code process} is null while the node is stopped.
 */
public record RabbitNodeState(
        String name,
        String vhost,
        String user,
        String password,
        int amqpPort,
        int managementPort,
        int distributionPort,
        int portMapperPort,
        @Nullable RunningProcess process) {
    private static final String FILE = "node.json";

    public static RabbitNodeState fresh(String vhost) {
        String suffix = UUID.randomUUID().toString().substring(0, 8);
        return new RabbitNodeState(
                "warren-" + suffix + "@localhost", vhost, "warren-admin", Secrets.newPassword(), 0, 0, 0, 0, null);
    }

    /** Another node for the same cluster: whoever administers one administers all. */
    public RabbitNodeState peer(int number) {
        return new RabbitNodeState(name.replace("@", "-" + number + "@"), vhost, user, password, 0, 0, 0, 0, null);
    }

    public static Optional<RabbitNodeState> read(Path folder) {
        return PrivateFile.readJson(folder.resolve(FILE), RabbitNodeState.class, "BROKER_STATE");
    }

    public void write(Path folder) {
        PrivateFile.writeJson(folder.resolve(FILE), this);
    }

    RabbitNodeState onPorts(int amqp, int management, int distribution, int portMapper) {
        return new RabbitNodeState(name, vhost, user, password, amqp, management, distribution, portMapper, null);
    }

    RabbitNodeState running(@Nullable RunningProcess newProcess) {
        return new RabbitNodeState(
                name, vhost, user, password, amqpPort, managementPort, distributionPort, portMapperPort, newProcess);
    }
}
