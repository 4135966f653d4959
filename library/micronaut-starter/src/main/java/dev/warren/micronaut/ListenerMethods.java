package dev.warren.micronaut;

import dev.warren.internal.handlers.ListenerAttributes;
import dev.warren.internal.handlers.ListenerDeclaration;
import dev.warren.internal.handlers.ListenerTransaction;
import dev.warren.internal.handlers.ListenerTransaction.Signal;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.internal.starter.TemplateBackend;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.processor.ExecutableMethodProcessor;
import io.micronaut.core.naming.NameUtils;
import io.micronaut.inject.BeanDefinition;
import io.micronaut.inject.ExecutableMethod;
import io.micronaut.inject.qualifiers.Qualifiers;
import io.micronaut.messaging.annotation.SendTo;
import io.micronaut.scheduling.annotation.Async;
import io.micronaut.transaction.TransactionDefinition.Propagation;
import io.micronaut.transaction.TransactionOperations;
import io.micronaut.transaction.annotation.Transactional;
import io.micronaut.transaction.support.TransactionUtil;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** Collects the application's {@link WarrenListener} methods, which Micronaut reports before the startup event. */
@Singleton
final class ListenerMethods implements ExecutableMethodProcessor<WarrenListener> {

    static final Set<Propagation> LEAVING_THE_TRANSACTION =
            Set.of(Propagation.REQUIRES_NEW, Propagation.NOT_SUPPORTED, Propagation.NEVER);

    private static final ListenerTransaction USUAL = ListenerTransaction.usual(() -> {});

    /** Micronaut maps this annotation to its own only if the application uses micronaut-data-processor. */
    private static final String JAKARTA = "jakarta.transaction.Transactional";

    record Found(BeanDefinition<?> bean, ExecutableMethod<?, ?> method) {}

    private final ApplicationContext context;
    private final List<Found> found = new ArrayList<>();
    private boolean isRead;

    ListenerMethods(ApplicationContext context) {
        this.context = context;
    }

    @Override
    public void process(BeanDefinition<?> bean, ExecutableMethod<?, ?> method) {
        // With eager singletons, a bean's initialization can start Warren, which would then lack this listener.
        if (isRead) {
            throw TemplateBackend.notStarted();
        }
        found.add(new Found(bean, method));
    }

    /** @throws IllegalStateException if a method cannot be a listener */
    List<ListenerDeclaration> all() {
        return listeners().called();
    }

    void addTo(FrameworkHooks service) {
        var listeners = listeners();
        service.listeners(listeners.called(), listeners.replaced());
    }

    private record Listeners(List<ListenerDeclaration> called, List<ListenerDeclaration> replaced) {}

    private Listeners listeners() {
        var beans = new ListenerBeans(context, found);
        var listeners = new Listeners(new ArrayList<>(), new ArrayList<>());
        candidates().forEach(it -> {
            String name = nameOf(it.bean()) + "." + it.method().getMethodName();
            try {
                Optional<BeanDefinition<?>> receiver = beans.receiver(it);
                (receiver.isPresent() ? listeners.called() : listeners.replaced())
                        .add(listener(name, it, receiver.orElse(it.bean())));
            } catch (IllegalArgumentException e) {
                throw ListenerDeclaration.invalid(name, e);
            }
        });
        return listeners;
    }

    private Stream<Found> candidates() {
        isRead = true;
        return found.stream().filter(it -> !isOnlyBaseClass(it.bean()));
    }

    /** {@link ListenerScope} cannot know that a class is meant to be extended, and its events would be handled twice. */
    private boolean isOnlyBaseClass(BeanDefinition<?> bean) {
        Class<?> type = classOf(bean);
        return ListenerBeans.hasAddedScope(bean)
                && found.stream()
                        .map(it -> classOf(it.bean()))
                        .anyMatch(it -> !it.equals(type) && type.isAssignableFrom(it));
    }

    static Class<?> classOf(BeanDefinition<?> bean) {
        return bean.isProxy() ? bean.getBeanType().getSuperclass() : bean.getBeanType();
    }

    /** Returns the classes of the beans that have listeners. */
    List<Class<?>> beanTypes() {
        return found.stream().<Class<?>>map(it -> it.bean().getBeanType()).toList();
    }

    private ListenerDeclaration listener(String name, Found declared, BeanDefinition<?> receiver) {
        ExecutableMethod<?, ?> method = declared.method();
        var options = options(method.synthesize(WarrenListener.class));
        checkAnnotations(method, options);
        return new ListenerDeclaration(
                name,
                new ListenerParameters(context.getConversionService(), declared.bean(), method).signature(),
                options,
                options.transactional() ? transaction(name, method) : USUAL,
                arguments -> ListenerBeans.invoke(method, context.getBean(receiver), arguments));
    }

    /** Handler names are stored, so adding advice such as {@code @Transactional} to the bean must not change this. */
    private static String nameOf(BeanDefinition<?> bean) {
        return NameUtils.decapitalize(classOf(bean).getSimpleName());
    }

    private static void checkAnnotations(ExecutableMethod<?, ?> method, ListenerAttributes options) {
        if (method.hasStereotype(Async.class)) {
            throw new IllegalArgumentException("it is asynchronous, so the event would count as handled before the "
                    + "work is done. Remove @Async, and set concurrency to give it dedicated threads");
        }
        if (method.hasStereotype(SendTo.class) && !method.getReturnType().isVoid()) {
            throw new IllegalArgumentException(
                    "with @SendTo, its result would not be sent. Publish the result with WarrenTemplate, and return void");
        }
        if (method.hasStereotype(Transactional.class)
                && (method.getReturnType().isAsyncOrReactive() || method.isSuspend())) {
            throw new IllegalArgumentException(
                    "with @Transactional, an asynchronous method would not run in the event's"
                            + " transaction. Remove @Transactional, or make the method blocking");
        }
        var propagation = method.enumValue(Transactional.class, "propagation", Propagation.class)
                .or(() -> method.stringValue(JAKARTA).map(Propagation::valueOf))
                .orElse(Propagation.REQUIRED);
        if (options.transactional() && LEAVING_THE_TRANSACTION.contains(propagation)) {
            throw new IllegalArgumentException(
                    ("propagation %s leaves the transaction that marks the event as handled. Remove the propagation, "
                                    + "or set transactional = false to accept repeated calls")
                            .formatted(propagation));
        }
        if (!options.transactional() && propagation == Propagation.MANDATORY) {
            throw new IllegalArgumentException(
                    "propagation MANDATORY needs a transaction. Remove it, or remove transactional = false");
        }
        boolean isAnnotated = method.hasStereotype(Transactional.class) || method.hasStereotype(JAKARTA);
        if (options.transactional() && hasQueues(options) && (!isAnnotated || propagation == Propagation.SUPPORTS)) {
            throw ListenerTransaction.notChosen();
        }
    }

    private static boolean hasQueues(ListenerAttributes options) {
        return !options.queues().declared().isEmpty();
    }

    private ListenerTransaction transaction(String name, ExecutableMethod<?, ?> method) {
        if (!context.containsBean(DataSource.class)) {
            return USUAL;
        }
        var transactions = context.getBean(ManagedTransactions.class);
        if (!method.hasStereotype(Transactional.class)) {
            List<Class<?>> kept = List.of(method.classValues(JAKARTA, "dontRollbackOn"));
            return new ListenerTransaction(
                    Optional.empty(),
                    Connection.TRANSACTION_NONE,
                    false,
                    failure -> kept.stream().anyMatch(it -> it.isInstance(failure)),
                    transactions::flush,
                    failure -> Signal.RETRY);
        }
        String manager = method.stringValue(Transactional.class).orElse("");
        if (!manager.isEmpty() && !transactions.isManager(managerNamed(manager))) {
            throw ListenerTransaction.onAnotherDatabase();
        }
        return transactions.forListener(TransactionUtil.getTransactionDefinition(name, method));
    }

    private Object managerNamed(String name) {
        return context.findBean(TransactionOperations.class, Qualifiers.byName(name))
                .orElseThrow(
                        () -> new IllegalArgumentException("its transaction manager %s was not found".formatted(name)));
    }

    private ListenerAttributes options(WarrenListener annotation) {
        return new ListenerAttributes(
                annotation.name(),
                annotation.concurrency(),
                annotation.transactional(),
                annotation.batchSize(),
                duration("batchTime", annotation.batchTime()),
                duration("timeout", annotation.timeout()),
                annotation.retries(),
                duration("retryDelay", annotation.retryDelay()),
                duration("maxRetryDelay", annotation.maxRetryDelay()),
                List.of(annotation.noRetryFor()),
                ListenerAttributes.limits(
                        context.resolveRequiredPlaceholders(annotation.rateLimit()),
                        annotation.circuitBreaker(),
                        period -> duration("The period of rateLimit", period).orElseThrow()),
                new ListenerAttributes.Queues(
                        List.of(annotation.queues()),
                        Stream.of(annotation.queues())
                                .map(context::resolveRequiredPlaceholders)
                                .toList(),
                        Map.of()));
    }

    private Optional<Duration> duration(String attribute, String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(context.getConversionService()
                .convert(context.resolveRequiredPlaceholders(text), Duration.class)
                .orElseThrow(() -> new IllegalArgumentException(
                        "%s must be a duration such as 500ms but was %s".formatted(attribute, text))));
    }
}
