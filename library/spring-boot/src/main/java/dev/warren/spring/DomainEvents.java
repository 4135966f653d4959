package dev.warren.spring;

import dev.warren.Event;
import dev.warren.internal.codec.EventClass;
import dev.warren.internal.codec.KotlinTypes;
import dev.warren.internal.starter.TemplateBackend;
import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.spring.EventOrigins.Origin;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.core.Ordered;
import org.springframework.util.function.SingletonSupplier;

/**
 * Publishes the Spring application events that have an event class of Warren, or throws. Spring Data sends the domain
 * events of an aggregate root this way too. Thread-safe.
 */
final class DomainEvents implements ApplicationListener<ApplicationEvent>, Ordered {

    private static final String OR_NEVER = "or set warren.domain-events=never and send every class with WarrenTemplate";

    /** The values of {@code warren.domain-events}. */
    enum Mode {
        ALWAYS,
        NEVER
    }

    private final @Nullable Mode mode;
    private final SingletonSupplier<SpringListeners> listeners;
    private final EarlyCalls earlyCalls;
    private final EventOrigins origins = new EventOrigins();
    private final Set<Class<?>> withoutListener = ConcurrentHashMap.newKeySet();

    /** Not injected: Spring creates a listener for the first event, which can precede the application's database. */
    private volatile @Nullable Backend backend;

    /** @param mode null if the user has not chosen */
    DomainEvents(ConfigurableApplicationContext context, @Nullable Mode mode, EarlyCalls earlyCalls) {
        this.mode = mode;
        this.earlyCalls = earlyCalls;
        listeners = SingletonSupplier.of(() -> new SpringListeners(context));
    }

    void publishTo(Backend backend) {
        this.backend = backend;
    }

    /** Refuses the start if it is ambiguous what {@code publishEvent} does with one of the published classes. */
    void requireChoice(List<Class<?>> published) {
        if (mode == null) {
            listeners.obtain().requireNone(published, false);
        }
    }

    @Override
    public void onApplicationEvent(ApplicationEvent published) {
        if (mode == Mode.NEVER) {
            return;
        }
        Object event = published instanceof PayloadApplicationEvent<?> wrapper ? wrapper.getPayload() : published;
        Class<?> type = event.getClass();
        if (isEvent(type)) {
            earlyCalls.awaitStart();
        }
        Backend target = backend;
        if (target != null && target.publishes(event)) {
            if (!isStored(event, Origin.WARREN)) {
                if (mode == null && !withoutListener.contains(type)) {
                    listeners.obtain().requireNone(List.of(type), true);
                    withoutListener.add(type);
                }
                target.publishInCurrentOrNext(event);
                origins.remember(event, Origin.SPRING);
            }
        } else if (isEvent(type) && !origins.was(event, Origin.WARREN) && !earlyCalls.endedWithoutStart()) {
            throw new IllegalStateException("publishEvent cannot send %s to the broker: %s"
                    .formatted(
                            type.getName(),
                            target == null ? TemplateBackend.notStarted().getMessage() : whyNot(type)));
        }
    }

    /** Includes a subclass, which does not inherit the annotation. */
    private static boolean isEvent(@Nullable Class<?> type) {
        return type != null && (type.isAnnotationPresent(Event.class) || isEvent(type.getSuperclass()));
    }

    private static String whyNot(Class<?> type) {
        Event event = type.getAnnotation(Event.class);
        if (event == null) {
            return EventClass.whyConstantIsNoEvent(type)
                    .orElse("only its superclass has @Event. Annotate it too, " + OR_NEVER);
        }
        return ("the application does not publish %s. Add \"%s\" to warren.publishes, and a package outside the"
                        + " application's to warren.event-packages, %s")
                .formatted(event.value(), event.value().replaceFirst("\\..*", ""), OR_NEVER);
    }

    /** Returns whether this object is in the outbox already, because it was published as a Spring event. */
    boolean hasPublished(Object event, Map<String, String> headers) {
        boolean published = isStored(event, Origin.SPRING);
        if (published && !headers.isEmpty()) {
            throw new IllegalStateException(
                    "publishEvent has already sent this %s without the headers %s. Add them in a PublishInterceptor, %s"
                            .formatted(event.getClass().getName(), headers.keySet(), OR_NEVER));
        }
        return published;
    }

    /** Outside its transaction or listener call, an object may be the same event or a constant that is used again. */
    private boolean isStored(Object event, Origin origin) {
        if (origins.is(event, origin)) {
            return true;
        }
        if (origins.was(event, origin) && !(event instanceof Enum) && !KotlinTypes.isObject(event.getClass())) {
            throw new IllegalStateException(("This %s object was already sent or received in another transaction, so it"
                            + " might be sent twice. Create a new object for a new event, %s")
                    .formatted(event.getClass().getName(), OR_NEVER));
        }
        return false;
    }

    /** Keeps an object that Warren has published from being published again as a Spring event. */
    void exclude(Object event) {
        if (mode != Mode.NEVER) {
            origins.remember(event, Origin.WARREN);
        }
    }

    /** Runs a listener, and keeps its event from being published again as a Spring event. */
    void receive(Object event, ConsumeInterceptor.Next call) throws Exception {
        if (mode == Mode.NEVER) {
            call.proceed();
        } else {
            origins.receive(event, call);
        }
    }

    /** The outbox needs the caller's transaction, also if the application's multicaster has an executor. */
    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    /** An event must enter the outbox before the events that its listeners publish. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
