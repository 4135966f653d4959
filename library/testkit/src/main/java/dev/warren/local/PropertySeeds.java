package dev.warren.local;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives each jqwik property its {@link TestSeed}, because jqwik has no setting for the seed. A seed in the property's
 * annotation is the default. A module that has properties names this class in its tests' {@code META-INF/services}.
 */
public final class PropertySeeds implements AroundPropertyHook {

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        long defaultSeed = context.attributes().seed().map(Long::parseLong).orElse(1L);
        context.attributes().setSeed(Long.toString(TestSeed.of(context.containerClass(), defaultSeed)));
        return property.execute();
    }
}
