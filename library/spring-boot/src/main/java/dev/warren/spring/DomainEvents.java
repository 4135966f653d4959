package dev.warren.spring;

import dev.warren.Event;
import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.encoding.EventClass;
import dev.warren.messaging.log.ProblemLog;
import dev.warren.spring.EventOrigins.Origin;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.core.Ordered;

/**
 * Publishes the Spring application events whose class the application publishes through Warren. Spring Data sends the
 * domain events of an aggregate root this way too. Thread-safe.
 */
final class DomainEvents implements ApplicationListener<ApplicationEvent>, Ordered {

    private static final Logger log = LoggerFactory.getLogger(DomainEvents.class);

    private static final String TURN_OFF = "first move every domain event to WarrenTemplate.publish, unless it"
            + " already gets there, and then set"
            + " warren.domain-events=never, which stops sending them all."
            + " The template needs @Transactional, with REQUIRES_NEW after a commit."
            + " Keep publishEvent too where Spring's listeners need it";

    /** The values of {@code warren.domain-events}. */
    enum Mode {
        AUTO,
        ALWAYS,
        NEVER
    }

    private final ConfigurableListableBeanFactory beans;
    private final ForwardingListeners forwarders;
    private final Mode mode;
    private final EarlyCalls earlyCalls;
    private final EventOrigins origins = new EventOrigins();
    private final ProblemLog unsent = new ProblemLog(log);
    private final Map<Class<?>, Boolean> leftToApplication = new ConcurrentHashMap<>();

    private final Set<Class<?>> mayBeDoubled = ConcurrentHashMap.newKeySet();
    private final Set<Class<?>> mayLoop = ConcurrentHashMap.newKeySet();

    /** The number of singletons at the last search for late forwarders. */
    private final AtomicInteger searchedAmong = new AtomicInteger();

    /** Not injected: Spring creates a listener for the first event, which can precede the application's database. */
    private volatile @Nullable Backend backend;

    DomainEvents(ConfigurableListableBeanFactory beans, Mode mode, EarlyCalls earlyCalls) {
        this.beans = beans;
        forwarders = new ForwardingListeners(beans);
        this.mode = mode;
        this.earlyCalls = earlyCalls;
    }

    void publishTo(Backend backend) {
        this.backend = backend;
    }

    @Override
    public void onApplicationEvent(ApplicationEvent published) {
        if (mode == Mode.NEVER) {
            return;
        }
        Object event = published instanceof PayloadApplicationEvent<?> wrapper ? wrapper.getPayload() : published;
        if (isEvent(event.getClass())) {
            earlyCalls.awaitStartUnlessInitializing();
        }
        Backend target = backend;
        if (target == null) {
            if (isEvent(event.getClass())) {
                log.warn(
                        "The Spring event {} is not sent to the broker, because Warren has not started yet. Publish it"
                                + " after all beans are initialized, for example in an ApplicationRunner",
                        event.getClass().getName());
            }
        } else if (!target.publishes(event)) {
            if (isEvent(event.getClass()) && !origins.is(event, Origin.WARREN)) {
                reportUnsent(event.getClass());
            }
        } else if (!origins.is(event, Origin.WARREN) && !isLeftToApplication(event.getClass())) {
            if (origins.isSharedAndReceived(event) || origins.isSharedAndWas(event, Origin.WARREN)) {
                warnOfSharedInstance(event.getClass());
            }
            target.publishInAnyTransaction(event);
            origins.remember(event, Origin.SPRING);
        }
    }

    private void warnOfSharedInstance(Class<?> type) {
        if (mayLoop.add(type)) {
            log.warn(
                    "publishEvent sends a shared instance of {} to the broker, which WarrenTemplate also sends or a"
                            + " listener has received. If that is the same event, it is handled twice, or without end if the"
                            + " listener passes it on after its commit or on another thread. Only in that case, {}",
                    type.getName(),
                    TURN_OFF);
        }
    }

    /** Includes a subclass, which does not inherit the annotation and is therefore never sent. */
    private static boolean isEvent(@Nullable Class<?> type) {
        return type != null && (type.isAnnotationPresent(Event.class) || isEvent(type.getSuperclass()));
    }

    private void reportUnsent(Class<?> type) {
        Event event = type.getAnnotation(Event.class);
        String remedy = event == null
                ? "only its superclass has @Event. Annotate it too, and list its prefix in warren.publishes"
                : ("the application does not publish %s. Add \"%s\" to warren.publishes, and if the class is outside the"
                                + " application's packages, its package to warren.event-packages")
                        .formatted(event.value(), event.value().replaceFirst("\\..*", ""));
        unsent.occurred(
                type.getName(),
                EventClass.whyConstantIsNoEvent(type)
                        .orElse(
                                "The Spring event %s is not sent to the broker, so no @WarrenListener gets it, because %s"
                                        .formatted(type.getName(), remedy)));
    }

    private boolean isLeftToApplication(Class<?> event) {
        if (mode == Mode.ALWAYS) {
            return false;
        }
        warnOfLateForwarders();
        Boolean known = leftToApplication.get(event);
        if (known != null) {
            return known;
        }
        // Not in computeIfAbsent, because the search can take the bean factory's locks.
        Optional<String> listener = forwarders.find(event);
        if (leftToApplication.putIfAbsent(event, listener.isPresent()) == null && listener.isPresent()) {
            log.warn(
                    "Spring events of {} are not published automatically, because {}. Set warren.domain-events=always"
                            + " to publish them anyway. To end this warning otherwise, {}",
                    event.getName(),
                    listener.get(),
                    TURN_OFF);
        }
        return listener.isPresent();
    }

    /**
     * A lazy bean is created after the decision about its event. The decision stays, because the bean may forward
     * nothing, and the events would then be lost.
     */
    private void warnOfLateForwarders() {
        if (!leftToApplication.containsValue(false)
                || searchedAmong.getAndSet(beans.getSingletonCount()) == beans.getSingletonCount()) {
            return;
        }
        for (String bean : forwarders.newUsersOfTheTemplate()) {
            leftToApplication.forEach((event, isLeft) -> {
                if (!isLeft && forwarders.listens(bean, event) && mayBeDoubled.add(event)) {
                    log.warn(
                            "Spring events of {} are published automatically, although {}. That bean was created late, so"
                                    + " each event may be sent twice, once as it was before the bean changed it. If the bean"
                                    + " forwards them, add @Lazy(false) to it, or {}. If it forwards none, set warren.domain-events=always",
                            event.getName(),
                            ForwardingListeners.describe(bean),
                            TURN_OFF);
                }
            });
        }
    }

    /** Returns whether this object is in the outbox already, because it was published as a Spring event. */
    boolean hasPublished(Object event, Map<String, String> headers) {
        warnOfLateForwarders();
        boolean published = origins.is(event, Origin.SPRING);
        if (published && !headers.isEmpty()) {
            log.warn(
                    "{} was already published as a Spring event, without the headers {}. Add them in a"
                            + " PublishInterceptor, or {}",
                    event.getClass().getName(),
                    headers.keySet(),
                    TURN_OFF);
        }
        if (!published && origins.isSharedAndWas(event, Origin.SPRING)) {
            warnOfSharedInstance(event.getClass());
        }
        return published;
    }

    /** Keeps an object that Warren has published from being published again as a Spring event. */
    void exclude(Object event) {
        if (mode != Mode.NEVER) {
            origins.remember(event, Origin.WARREN);
        }
    }

    /** Runs a listener, and keeps its event from being published again as a Spring event. */
    void receive(Object event, Supplier<MessageMetadata> message, ConsumeInterceptor.Next call) throws Exception {
        if (mode == Mode.NEVER) {
            call.proceed();
        } else {
            origins.receive(event, message.get().id(), call);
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
