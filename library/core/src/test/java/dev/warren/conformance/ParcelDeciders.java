package dev.warren.conformance;

import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.conformance.Parcels.Counted;
import dev.warren.conformance.Parcels.Erased;
import dev.warren.conformance.Parcels.Parcel;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Retries;
import dev.warren.messaging.States;
import dev.warren.saga.DeciderDefinition;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One decider in both of its forms. It detects no duplicates, so each one that reaches it has an effect. */
final class ParcelDeciders {

    static final String NAME = "tally";

    record Tally(List<Counted> effects) {}

    private record Counter(Receiver receiver, ParcelFailures failures, Retries schedule)
            implements Decider<UUID, Tally, Object, Void> {

        @Override
        public Object toInput(Object event, long sequence) {
            return event;
        }

        @Override
        public UUID key(Object input) {
            return input instanceof Parcel parcel ? parcel.person() : ((Erased) input).id();
        }

        @Override
        public Decision<Tally, Void> decide(@Nullable Tally tally, Object input, Instant now) {
            if (!(input instanceof Parcel parcel)) {
                return Decision.ignore();
            }
            failures.receive(receiver, parcel);
            var effects = new ArrayList<>(tally == null ? List.of() : tally.effects());
            effects.add(new Counted(
                    parcel.id(), parcel.person(), ParcelService.effect(receiver, parcel.note(), null, false)));
            var decision = Decision.<Tally, Void>become(new Tally(effects));
            return receiver == Receiver.DECIDER ? decision : decision.publish(effects.getLast(), effects.size(), now);
        }

        @Override
        public Retries retries(Object input) {
            return schedule;
        }
    }

    /** Loads nothing, so a state has only the effects of one batch. */
    private static final class EffectTable implements States<UUID, Tally, Object> {

        @Override
        public Map<UUID, Tally> load(Connection transaction, Collection<Object> inputs) {
            return Map.of();
        }

        @Override
        public void save(Connection transaction, Collection<Change<Tally>> changes) throws SQLException {
            for (var change : changes) {
                for (Counted counted : change.after().effects()) {
                    ParcelService.record(transaction, counted.id(), counted.effect(), null, 0);
                }
            }
        }
    }

    private ParcelDeciders() {}

    static DeciderDefinition<Tally, Object, Void> stored(ParcelFailures failures, Retries retries) {
        return DeciderDefinition.of(NAME, Tally.class, new Counter(Receiver.STORED_DECIDER, failures, retries))
                .consumes(Parcel.class)
                .publishes(Counted.class);
    }

    static Warren start(WarrenBuilder service, ParcelFailures failures, Retries retries) throws InterruptedException {
        return service.start(new Counter(Receiver.DECIDER, failures, retries), new EffectTable())
                .warren();
    }
}
