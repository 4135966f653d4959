package dev.warren.micronaut;

import dev.warren.WarrenBuilder;
import dev.warren.messaging.Effects;
import dev.warren.saga.DeciderDefinition;
import dev.warren.saga.EffectHandler;
import dev.warren.saga.SagaDefinition;
import io.micronaut.context.BeanContext;

/**
 * Adds the application's saga and effect beans to its service.
 *
 * @param awaitStart blocks until the template can be used, because stored instances continue while Warren starts
 */
record SagaBeans(BeanContext beans, Runnable awaitStart) {

    void addTo(WarrenBuilder service) {
        for (SagaDefinition<?> saga : beans.getBeansOfType(SagaDefinition.class)) {
            service.saga(saga);
        }
        for (DeciderDefinition<?, ?, ?> saga : beans.getBeansOfType(DeciderDefinition.class)) {
            service.saga(afterStart(saga));
        }
        beans.getBeansOfType(EffectHandler.class).forEach(effect -> service.effect(effect.after(awaitStart)));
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
