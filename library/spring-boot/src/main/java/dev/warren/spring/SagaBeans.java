package dev.warren.spring;

import dev.warren.WarrenBuilder;
import dev.warren.messaging.Effects;
import dev.warren.saga.DeciderDefinition;
import dev.warren.saga.EffectHandler;
import dev.warren.saga.SagaDefinition;
import java.util.HashSet;
import java.util.Set;
import org.springframework.beans.factory.BeanFactory;

/**
 * Adds the application's saga and effect beans to its service. They are looked up when Warren starts, so they can depend
 * on beans that use the template.
 *
 * @param awaitStart blocks until the template can be used, because stored instances continue while Warren starts
 */
record SagaBeans(BeanFactory beans, Runnable awaitStart) {

    /** Returns the classes of the events that the sagas consume. */
    Set<Class<?>> addTo(WarrenBuilder service) {
        var consumed = new HashSet<Class<?>>();
        for (SagaDefinition<?> saga : beans.getBeanProvider(SagaDefinition.class)) {
            service.saga(saga);
            consumed.addAll(saga.model().consumed());
        }
        for (DeciderDefinition<?, ?, ?> saga : beans.getBeanProvider(DeciderDefinition.class)) {
            service.saga(afterStart(saga));
            consumed.addAll(saga.model().consumed());
        }
        beans.getBeanProvider(EffectHandler.class).forEach(effect -> service.effect(effect.after(awaitStart)));
        return consumed;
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
