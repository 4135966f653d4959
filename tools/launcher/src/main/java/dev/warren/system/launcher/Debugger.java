package dev.warren.system.launcher;

import dev.warren.internal.support.ProcessPause;
import dev.warren.local.internal.system.Ports;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** @param agent the JVM option that loads the JDWP agent */
public record Debugger(String agent) {

    /** By default, the broker takes a message back after 30 minutes anyway. */
    static final String LONG_PAUSES = "-D" + ProcessPause.PROPERTY + "=30m";

    /** The default of most IDEs. */
    private static final int FIRST_PORT = 5005;

    private static final Pattern ADDRESS = Pattern.compile("address=([^,]+)");

    /** A service keeps its port, so that an IDE's configuration stays valid. */
    static Debugger onLoopback(Instance instance, State state) {
        int usual = FIRST_PORT + instance.service().place();
        // The port of a component that is being restarted looks free.
        boolean isChosen = state.ports().uses(state.all(), true).stream().anyMatch(it -> it.port() == usual);
        int port = instance.isFirst() && !isChosen && Ports.isFree(usual) ? usual : Ports.anyFree();
        return new Debugger("-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + port);
    }

    /** Returns the sentence with the address, if the instance was started for a debugger. */
    public static Optional<String> notice(Instance instance, State state) {
        return Optional.ofNullable(state.run(instance).debugger())
                .map(address -> "A debugger can attach to %s at %s"
                        .formatted(instance.label(), address.replaceFirst(":0$", ", on the port in its log")));
    }

    /** Returns whether several JVMs can have this option. */
    boolean choosesFreePort() {
        return address().endsWith(":0");
    }

    String address() {
        Matcher found = ADDRESS.matcher(agent);
        String address = found.find() ? found.group(1) : "0";
        return address.contains(":") ? address : "127.0.0.1:" + address;
    }

    String jvmOptions() {
        return agent + " " + LONG_PAUSES;
    }
}
