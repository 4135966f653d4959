package dev.warren.system.rig;

import java.util.Map;

/** What a rig needs from a broker to run its services. */
interface RigBroker extends AutoCloseable {

    /** Blocks until the broker has the system's definitions and accepts connections. */
    void start();

    int port();

    /** Returns a service's connection settings. The proxy on {@code proxyPort} leads to {@link #port} on this machine. */
    Map<String, String> environment(String service, int proxyPort);

    @Override
    void close();
}
