package dev.warren.system.launcher;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** All parts of the system on this machine. */
public record Parts(Home home, BrokerPart broker, DatabasePart database, MailPart mail, ServicePart services) {

    public static Parts of(Home home, Map<String, String> environment) {
        DatabasePart database = new DatabasePart(home, environment);
        return new Parts(
                home,
                new BrokerPart(home, environment),
                database,
                new MailPart(home),
                new ServicePart(home, database, environment));
    }

    public StripePart stripe() {
        return new StripePart(home);
    }

    /** Returns the names of the components of the last start that are not running. */
    public List<String> missing(State state) {
        return missing(state, Scale.of(state));
    }

    /** The same for another number of instances. */
    public List<String> missing(State state, Scale scale) {
        List<String> missing = new ArrayList<>();
        if (state.startedBroker() == null || !broker.isRunning(state.broker())) {
            missing.add("broker");
        }
        if (state.startedBroker() != null) {
            state.broker().peers().stream()
                    .filter(peer -> !peer.process().isAlive())
                    .map(State.Peer::label)
                    .forEach(missing::add);
        }
        if (state.startedDatabase() == null || !database.isRunning(state.database())) {
            missing.add("database");
        }
        if (state.startedMail() == null || !mail.isRunning(state.mail())) {
            missing.add("mail sink");
        }
        if (stripe().isMissing()) {
            missing.add(StripePart.NAME);
        }
        scale.instances().stream()
                .filter(instance -> !state.runs(instance) && !services.isOutside(instance.service()))
                .map(Instance::label)
                .forEach(missing::add);
        return missing;
    }

    /** Refuses a start that would fail for the mail sink, before any service is stopped for it. */
    public void requireMailPorts(State state) {
        if (state.startedMail() == null || !mail.isRunning(state.mail())) {
            ChosenPorts.requireFree(state.ports().uses(List.of(), true), true);
        }
    }

    /** Returns whether a component relies on the chosen ports. The broker and the database do not. */
    public boolean usesPortsOf(State state) {
        return shopRuns(state) || state.all().stream().anyMatch(services::isOutside);
    }

    /** Returns whether any component runs, including one that a killed {@code up} could not record. */
    public boolean anythingRuns(State state) {
        return broker.isOursRunning() || database.isOursRunning() || shopRuns(state);
    }

    private boolean shopRuns(State state) {
        return stripe().running().isPresent()
                || (state.startedMail() != null && mail.isRunning(state.mail()))
                || state.instances().stream().anyMatch(state::runs);
    }
}
