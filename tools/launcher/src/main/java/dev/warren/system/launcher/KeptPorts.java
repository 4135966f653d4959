package dev.warren.system.launcher;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.fixtures.EarlyStart;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.system.shop.Service;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the ports that the user has not named. A component moves if its port is in use, and then keeps the new one. A
 * second checkout therefore never takes the ports of the first while that is stopped. Thread-safe.
 */
public final class KeptPorts {
    /** It leaves room for added services. A step of 1000 would reach 10080, which browsers block. */
    private static final int STEP = 100;

    private static final int TRIES = 100;

    private final Path file;
    private final IntPredicate isFree;

    public KeptPorts(Home home) {
        this(home, Ports::isFree);
    }

    KeptPorts(Home home, IntPredicate isFree) {
        this.file = EarlyStart.keptPorts(home.local());
        this.isFree = isFree;
    }

    /**
     * Returns the first service's port. Call this and the next two methods only while the system is stopped.
     *
     * @param named the value of the option, which is never replaced
     * @param before the ports of a system that has stopped without {@code down}, or else the defaults
     */
    public int firstService(@Nullable Integer named, ChosenPorts before, List<Service> services) {
        return choose(
                "services",
                named,
                before.firstService(),
                ChosenPorts.DEFAULT.firstService(),
                first -> services.stream().allMatch(it -> isFree.test(first + it.place())));
    }

    public int smtp(@Nullable Integer named, ChosenPorts before) {
        return choose("smtp", named, before.smtp(), ChosenPorts.DEFAULT.smtp(), isFree);
    }

    public int mailbox(@Nullable Integer named, ChosenPorts before) {
        return choose("mailbox", named, before.mailbox(), ChosenPorts.DEFAULT.mailbox(), isFree);
    }

    private int choose(String component, @Nullable Integer named, int before, int usual, IntPredicate fits) {
        if (named != null) {
            return named;
        }
        int kept = read().path(component).asInt(usual);
        if (before != usual && before != kept) {
            // An earlier option has named it, and stays in effect until down.
            return before;
        }
        int port = IntStream.range(0, TRIES)
                .map(step -> kept + step * STEP)
                .filter(fits)
                .findFirst()
                .orElseThrow(() -> new LocalException(
                        "NO_FREE_PORT",
                        "no port for the %s is free from %s on. Name one with an option of ./warren up."
                                .formatted(component, kept)));
        return port == kept ? kept : keep(component, port);
    }

    /** Returns a free port for a server that has no option. */
    int server(String component, int usual) {
        int kept = read().path(component).asInt(usual);
        return isFree.test(kept) ? kept : keep(component, Ports.anyFree());
    }

    private int keep(String component, int port) {
        // The servers start on different threads.
        synchronized (KeptPorts.class) {
            PrivateFile.writeJson(file, read().put(component, port));
        }
        return port;
    }

    private ObjectNode read() {
        return PrivateFile.readJson(file, ObjectNode.class, "STATE_UNREADABLE")
                .orElseGet(JsonNodeFactory.instance::objectNode);
    }
}
