package dev.warren.system.launcher;

import dev.warren.fixtures.EarlyStart;
import dev.warren.local.internal.system.Ports;
import dev.warren.system.launcher.State.Broker;
import java.net.URI;

/** The local ports of a broker that the launcher starts. */
record BrokerPorts(int amqp, int management) {
    static final BrokerPorts USUAL = new BrokerPorts(EarlyStart.AMQP_PORT, EarlyStart.MANAGEMENT_PORT);

    /** Returns the default ports, with a free one in place of each that is taken. */
    static BrokerPorts free() {
        return new BrokerPorts(freeOr(USUAL.amqp), freeOr(USUAL.management));
    }

    private static int freeOr(int usual) {
        return Ports.isFree(usual) ? usual : Ports.anyFree();
    }

    static BrokerPorts of(Broker broker) {
        return new BrokerPorts(broker.port(), URI.create(broker.managementUrl()).getPort());
    }

    String managementUrl() {
        return "http://127.0.0.1:" + management;
    }
}
