package dev.warren.saga.comparison;

import static dev.warren.saga.comparison.Facts.COMMANDS;
import static dev.warren.saga.comparison.Facts.REFUSALS;
import static dev.warren.saga.comparison.Facts.SUCCESSES;
import static dev.warren.saga.comparison.Facts.any;

import dev.warren.messaging.Retries;
import dev.warren.saga.Each;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.StepBuilder;
import dev.warren.saga.comparison.Facts.Data;
import dev.warren.saga.comparison.Facts.Fact;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Generates sagas that start each other and share reply classes. It uses only what every compared release offers.
 *
 * @param refusals receives the constructs that a definition does not accept
 */
record Definitions(Random random, List<String> refusals) {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Effect<Data> CALL = Effect.named("call");
    private static final Effect<Data> UNDO = Effect.named("undo");

    /** @param level from 0 for a saga that only the application starts; see {@link Facts#COMMANDS} */
    SagaDefinition<Data> saga(String name, int level) {
        int depth = any(random, List.of(0, 0, 1, 2));
        Function<Fact, String> key = it -> it.order() + "/"
                + it.part().substring(0, Math.min(depth, it.part().length()));
        var saga = SagaDefinition.of(name, Data.class, key);
        if (level > 0) {
            saga = saga.startsOn(COMMANDS.get(level - 1), it -> new Data(it.order(), it.part(), ""));
        }
        for (int i = 1 + random.nextInt(3); i > 0; i--) {
            String step = "step" + i;
            saga = ifAccepted(saga, it -> withStep(it, step, level));
        }
        if (random.nextInt(4) == 0) {
            saga = saga.updatesOn(Facts.Noted.class, Data::with).cancelsOn(Facts.Withdrawn.class);
        }
        if (level > 0 || random.nextBoolean()) {
            saga = withEndings(saga, any(random, SUCCESSES), any(random, REFUSALS));
        }
        try {
            for (Class<?> event : saga.model().consumed()) {
                saga = saga.model().starts().containsKey(event)
                        ? saga
                        : saga.correlate(event, it -> key.apply((Fact) it));
            }
        } catch (IllegalArgumentException e) {
            refusals.add(e.getMessage());
            return saga(name, level);
        }
        // Also removes the random part of the delays.
        return saga.limitRetries(1);
    }

    private SagaDefinition<Data> ifAccepted(SagaDefinition<Data> saga, UnaryOperator<SagaDefinition<Data>> change) {
        try {
            return change.apply(saga);
        } catch (IllegalArgumentException e) {
            refusals.add(e.getMessage());
            return saga;
        }
    }

    private static <S, F> SagaDefinition<Data> withEndings(
            SagaDefinition<Data> saga, Class<S> success, Class<F> failure) {
        return saga.onSuccess(success, it -> create(success, it))
                .onFailure(failure, (it, reason) -> create(failure, it));
    }

    private SagaDefinition<Data> withStep(SagaDefinition<Data> saga, String name, int level) {
        return switch (random.nextInt(14)) {
            case 0, 1 ->
                saga.step(name, it -> publish(it, command(level), data -> data).noCompensation());
            case 2 ->
                saga.step(
                        name,
                        it -> it.completesOn(any(random, SUCCESSES), Data::with).timeout(TIMEOUT));
            case 3, 4 ->
                saga.step(
                        name, it -> it.call(CALL, data -> data).timeout(TIMEOUT).compensate(UNDO, data -> data));
            case 5 -> saga.sleep(name, Duration.ofSeconds(5));
            case 6, 7 ->
                saga.forEach(
                        name,
                        data -> List.of("x", "y"),
                        item -> item,
                        it -> ask(
                                it,
                                level,
                                Definitions::item,
                                (each, reply) -> each.with(each.data().with(reply))));
            case 8 ->
                saga.parallel(
                        both -> both.step(name + "a", it -> ask(it, level)).step(name + "b", it -> ask(it, level)));
            case 9 -> saga.step(name, it -> ask(it, level)).orElse(name + "else", it -> ask(it, level));
            case 10 ->
                saga.repeat(
                        name, data -> data.log().length() < 40, loop -> loop.step(name + "in", it -> ask(it, level)));
            case 11 ->
                saga.step(
                        name, it -> request(it, level, data -> data, Data::with).pivot());
            default -> saga.step(name, it -> ask(it, level));
        };
    }

    private static Fact item(Each<Data, String> each) {
        return new Data(each.data().order(), each.data().part() + each.item(), "");
    }

    private void ask(StepBuilder<Data> step, int level) {
        ask(step, level, data -> data, Data::with);
    }

    private <T> void ask(StepBuilder<T> step, int level, Function<T, Fact> about, BiFunction<T, Object, T> update) {
        request(step, level, about, update);
        if (random.nextBoolean()) {
            step.noCompensation();
            return;
        }
        step.compensate(Facts.Release.class, it -> create(Facts.Release.class, about.apply(it)));
        if (random.nextBoolean()) {
            step.compensatedOn(Facts.Released.class);
        }
    }

    private <T> StepBuilder<T> request(
            StepBuilder<T> step, int level, Function<T, Fact> about, BiFunction<T, Object, T> update) {
        return publish(step, command(level), about)
                .completesOn(any(random, SUCCESSES), update)
                .failsOn(any(random, REFUSALS))
                .timeout(TIMEOUT)
                .retries(Retries.times(random.nextInt(2), Duration.ofSeconds(30)));
    }

    private Class<? extends Fact> command(int level) {
        return random.nextBoolean() ? COMMANDS.get(level) : any(random, COMMANDS.subList(level, COMMANDS.size()));
    }

    private static <T, C> StepBuilder<T> publish(StepBuilder<T> step, Class<C> command, Function<T, Fact> about) {
        return step.publish(command, it -> create(command, about.apply(it)));
    }

    private static <E> E create(Class<E> type, Fact about) {
        return type.cast(Facts.of(type, about.order(), about.part()));
    }
}
