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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One decider in both of its forms. It detects no duplicates, so each one that reaches it has an effect. */
final class ParcelDeciders {

    static final String NAME = "tally";

    record Tally(List<Counted> effects) {}

    private record Counter(Receiver receiver, ParcelService service, Consumer<UUID> called)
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
            called.accept(parcel.id());
            service.failures.receive(receiver, parcel);
            var effects = new ArrayList<>(tally == null ? List.of() : tally.effects());
            boolean overtakes = service.inOrder.containsKey(parcel.person()) && parcel.number() != effects.size();
            String effect = ParcelService.effect(receiver, parcel.note(), null, false)
                    + (overtakes ? ParcelService.OUT_OF_ORDER : "");
            effects.add(new Counted(parcel.id(), parcel.person(), effect));
            var decision = Decision.<Tally, Void>become(new Tally(effects));
            return receiver == Receiver.DECIDER ? decision : decision.publish(effects.getLast(), effects.size(), now);
        }

        @Override
        public Retries retries(Object input) {
            return service.retries();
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

    static DeciderDefinition<Tally, Object, Void> stored(ParcelService service) {
        return DeciderDefinition.of(NAME, Tally.class, new Counter(Receiver.STORED_DECIDER, service, parcel -> {}))
                .consumes(Parcel.class)
                .publishes(Counted.class);
    }

    static Warren start(WarrenBuilder instance, ParcelService service, InstanceCalls calls)
            throws InterruptedException {
        return instance.start(new Counter(Receiver.DECIDER, service, calls::enterDecider), new EffectTable())
                .warren();
    }
}
