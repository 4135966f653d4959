package dev.warren.saga;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Effects;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a hand-written {@link Decider} as a saga whose state Warren stores, so that it needs no table or SQL. Immutable;
 * each method returns a new definition.
 *
 * {@snippet :
 * var auctions = DeciderDefinition.of("auction", Auction.class, new AuctionDecider())
 *         .consumes(BidPlaced.class)
 *         .publishes(AuctionClosed.class)
 *         .waitsIn(auction -> auction.isOpen() ? "bidding" : null)
 *         .deadline(Auction::closesAt, auction -> new Close(auction.id()));
 * }
 *
 * @param <S> the state, which is stored as JSON
 * @since 0.1.0
 */
public final class DeciderDefinition<S, I, F> {

    /** The content of a definition, as the store reads it. */
    public record Model<S, I, F>(
            String name,
            Class<S> type,
            Decider<?, S, I, F> decider,
            List<Class<?>> consumed,
            List<Class<?>> published,
            Function<? super S, @Nullable String> step,
            Function<? super S, @Nullable Instant> deadline,
            @Nullable Function<? super S, ? extends I> onDeadline,
            @Nullable Effects<I, F> effects,
            Duration retention,
            NavigableMap<Integer, Consumer<ObjectNode>> dataMigrations) {}

    private final String name;
    private final Class<S> type;
    private final Decider<?, S, I, F> decider;
    private final List<Class<?>> consumed = new ArrayList<>();
    private final List<Class<?>> published = new ArrayList<>();
    private final NavigableMap<Integer, Consumer<ObjectNode>> dataMigrations = new TreeMap<>();
    private Function<? super S, @Nullable String> step = state -> "active";
    private Function<? super S, @Nullable Instant> deadline = state -> null;
    private @Nullable Function<? super S, ? extends I> onDeadline;
    private @Nullable Effects<I, F> effects;
    private Duration retention = Rules.DEFAULT_RETENTION;

    private DeciderDefinition(String name, Class<S> type, Decider<?, S, I, F> decider) {
        this.name = name;
        this.type = type;
        this.decider = decider;
    }

    /** @param name unique among the service's sagas; it is stored, and is part of the name of the saga's queue */
    public static <S, I, F> DeciderDefinition<S, I, F> of(String name, Class<S> state, Decider<?, S, I, F> decider) {
        return new DeciderDefinition<>(Rules.requireName("A saga", name), state, decider);
    }

    /** Declares the events that are passed to {@link Decider#toInput}. */
    public DeciderDefinition<S, I, F> consumes(Class<?>... events) {
        return with(it -> it.consumed.addAll(List.of(events)));
    }

    /** Declares the events that the decider publishes. */
    public DeciderDefinition<S, I, F> publishes(Class<?>... events) {
        return with(it -> it.published.addAll(List.of(events)));
    }

    /**
     * Sets the name under which a state appears in the list of waiting instances. Return null for a state that has
     * ended. By default, no state ends, so none is ever deleted.
     *
     * <p>An erasure also deletes a state only after it has ended.
     */
    public DeciderDefinition<S, I, F> waitsIn(Function<? super S, @Nullable String> step) {
        return with(it -> it.step = step);
    }

    /**
     * Passes an input to the decider when a state's deadline has expired. The decider must then clear or move the
     * deadline.
     *
     * @param deadline returns null for a state without a deadline
     */
    public DeciderDefinition<S, I, F> deadline(
            Function<? super S, @Nullable Instant> deadline, Function<? super S, ? extends I> input) {
        return with(it -> {
            it.deadline = deadline;
            it.onDeadline = input;
        });
    }

    /**
     * Sets what performs the decider's effects. Only {@link Effects#perform} is used; there is no circuit breaker. The
     * definition also needs a {@link #deadline}, whose input requests an effect again after a crash or an exception.
     *
     * <p>A decision that requests an effect and leaves no deadline is rejected.
     */
    public DeciderDefinition<S, I, F> effects(Effects<I, F> effects) {
        return with(it -> it.effects = effects);
    }

    /** Sets how long a state that has ended is kept, from 1 to 3650 days. The default is 30 days. */
    public DeciderDefinition<S, I, F> retention(Duration retention) {
        return with(it -> it.retention = Rules.requireRetention(name, retention));
    }

    /** Changes the JSON of a state that was stored by an earlier release; see {@link SagaDefinition#migrateData}. */
    public DeciderDefinition<S, I, F> migrateData(int version, Consumer<ObjectNode> migration) {
        return with(it -> Rules.addMigration(name, it.dataMigrations, version, migration));
    }

    public String name() {
        return name;
    }

    /** Returns the content of this definition. */
    public Model<S, I, F> model() {
        return new Model<>(
                name,
                type,
                decider,
                List.copyOf(consumed),
                List.copyOf(published),
                step,
                deadline,
                onDeadline,
                effects,
                retention,
                Collections.unmodifiableNavigableMap(dataMigrations));
    }

    private DeciderDefinition<S, I, F> with(Consumer<DeciderDefinition<S, I, F>> change) {
        var copy = new DeciderDefinition<>(name, type, decider);
        copy.consumed.addAll(consumed);
        copy.published.addAll(published);
        copy.dataMigrations.putAll(dataMigrations);
        copy.step = step;
        copy.deadline = deadline;
        copy.onDeadline = onDeadline;
        copy.effects = effects;
        copy.retention = retention;
        change.accept(copy);
        return copy;
    }
}
