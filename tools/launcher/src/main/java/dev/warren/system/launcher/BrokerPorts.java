package dev.warren.system.launcher;

import dev.warren.fixtures.EarlyStart;
import dev.warren.system.launcher.State.Broker;
import java.net.URI;

/** The local ports of a broker that the launcher starts. */
record BrokerPorts(int amqp, int management) {
    static final BrokerPorts USUAL = new BrokerPorts(EarlyStart.AMQP_PORT, EarlyStart.MANAGEMENT_PORT);

    /** Returns the checkout's ports, with a free one in place of each that is taken. */
    static BrokerPorts free(Home home) {
        var kept = new KeptPorts(home);
        return new BrokerPorts(kept.server("amqp", USUAL.amqp), kept.server("management", USUAL.management));
    }

    static BrokerPorts of(Broker broker) {
        return new BrokerPorts(broker.port(), URI.create(broker.managementUrl()).getPort());
    }

    String managementUrl() {
        return "http://127.0.0.1:" + management;
    }
}
