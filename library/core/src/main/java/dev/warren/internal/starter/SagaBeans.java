package dev.warren.internal.starter;

import dev.warren.WarrenBuilder;
import dev.warren.messaging.Effects;
import dev.warren.saga.DeciderDefinition;
import dev.warren.saga.EffectHandler;
import dev.warren.saga.SagaDefinition;
import java.util.function.Function;

/**
 * Adds the application's saga and effect beans to its service. Call it when Warren starts, so that they can depend on
 * beans that use the template.
 *
 * @param beans returns the beans of a type
 * @param awaitStart blocks until the template can be used, because stored instances continue while Warren starts
 */
public record SagaBeans(Function<Class<?>, Iterable<?>> beans, Runnable awaitStart) {

    public void addTo(WarrenBuilder service) {
        beans.apply(SagaDefinition.class).forEach(it -> service.saga((SagaDefinition<?>) it));
        beans.apply(DeciderDefinition.class).forEach(it -> service.saga(afterStart((DeciderDefinition<?, ?, ?>) it)));
        beans.apply(EffectHandler.class).forEach(it -> service.effect(((EffectHandler) it).after(awaitStart)));
    }

    private <S, I, F> DeciderDefinition<S, I, F> afterStart(DeciderDefinition<S, I, F> saga) {
        Effects<I, F> effects = saga.model().effects();
        if (effects == null) {
            return saga;
        }
        return saga.effects(effect -> {
            awaitStart.run();
            return effects.perform(effect);
        });
    }
}
