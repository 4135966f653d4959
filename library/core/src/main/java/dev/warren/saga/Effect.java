package dev.warren.saga;

import java.util.Objects;

/**
 * Names a call to another system, such as a payment provider. A saga refers to the effect, and the service supplies its
 * {@linkplain #handledBy handler}, so the saga can be tested without that system.
 *
 * @param <Q> the request that the saga passes to the handler
 * @since 0.1.0
 */
public record Effect<Q>(String name) {

    public Effect {
        Rules.requireName("An effect", name);
    }

    /** Returns an effect whose result, if it has one, the saga does not need. */
    public static <Q> Effect<Q> named(String name) {
        return new Effect<>(name);
    }

    /** Returns an effect whose result the saga adds to its data. */
    public static <Q, R> WithResult<Q, R> returning(String name, Class<R> result) {
        return new WithResult<>(name, result);
    }

    /** Binds the effect to the code that performs it. See {@link EffectHandler} for what the code must guarantee. */
    @SuppressWarnings("unchecked") // a step can pass only a Q to this effect
    public EffectHandler handledBy(Action<? super Q> action) {
        return new EffectHandler(name, (request, idempotencyKey) -> {
            action.perform((Q) request, idempotencyKey);
            return Boolean.TRUE;
        });
    }

    /** An {@link Effect} that returns a result. */
    public record WithResult<Q, R>(String name, Class<R> result) {

        public WithResult {
            Rules.requireName("An effect", name);
        }

        /** Binds the effect to the code that performs it. The code must not return null. */
        @SuppressWarnings("unchecked") // a step can pass only a Q to this effect
        public EffectHandler handledBy(Call<? super Q, ? extends R> call) {
            return new EffectHandler(
                    name,
                    (request, idempotencyKey) -> Objects.requireNonNull(
                            call.perform((Q) request, idempotencyKey), "The handler of " + name + " returned null"));
        }
    }

    /** Performs an effect that has no result. */
    @FunctionalInterface
    public interface Action<Q> {
        void perform(Q request, String idempotencyKey) throws Exception;
    }

    /** Performs an effect and returns its result. */
    @FunctionalInterface
    public interface Call<Q, R> {
        R perform(Q request, String idempotencyKey) throws Exception;
    }
}
