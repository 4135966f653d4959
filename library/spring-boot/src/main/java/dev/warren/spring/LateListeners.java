package dev.warren.spring;

import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Refuses a listener that was not found at startup, because its lazy bean is declared with a supertype. */
final class LateListeners implements BeanPostProcessor, SmartInitializingSingleton {

    private final ConfigurableListableBeanFactory beans;
    private volatile @Nullable Set<String> known;

    LateListeners(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void afterSingletonsInstantiated() {
        known = ListenerMethod.findAll(beans).stream().map(ListenerMethod::bean).collect(Collectors.toSet());
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        Set<String> listeners = known;
        if (listeners != null
                && !listeners.contains(name)
                && beans.containsBeanDefinition(name)
                // The factory's own isSingleton would ask a FactoryBean, which is still being created.
                && beans.getMergedBeanDefinition(name).isSingleton()
                && !ListenerMethod.declaredIn(ClassUtils.getUserClass(bean)).isEmpty()) {
            throw new IllegalStateException(
                    ("The @WarrenListener methods of the bean '%s' would never be called, because it is created after"
                                    + " the start. Declare %s as the return type of its @Bean method, or add @Lazy(false)")
                            .formatted(name, ClassUtils.getUserClass(bean).getName()));
        }
        return bean;
    }
}
