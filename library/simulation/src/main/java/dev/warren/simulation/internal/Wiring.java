package dev.warren.simulation.internal;

import dev.warren.internal.decider.Database;
import dev.warren.internal.support.Participant;

/** How a process meets database and broker: as in production. A test replaces it to show that a broken part is noticed. */
public class Wiring {

    public Database tables(MemoryDatabase database, SimulatedBroker broker) {
        return database.tables();
    }

    public SimulatedRelay relay(Chance chance, SimulatedBroker broker) {
        return new SimulatedRelay(chance, broker);
    }

    /** A delivery was handed to the service. */
    public void received(SimulatedBroker.Consumer consumer) {}

    /** It is time to look after the bindings. */
    public void bind(SimulatedBroker broker, Participant participant) {
        broker.bindAgain(participant);
    }
}
