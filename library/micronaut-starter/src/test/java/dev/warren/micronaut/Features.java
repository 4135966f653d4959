package dev.warren.micronaut;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;

import dev.warren.Event;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.StepBuilder;
import io.micronaut.aop.Around;
import io.micronaut.aop.InterceptorBean;
import io.micronaut.aop.MethodInterceptor;
import io.micronaut.aop.MethodInvocationContext;
import io.micronaut.context.annotation.Factory;
import io.micronaut.context.annotation.Prototype;
import io.micronaut.context.annotation.Requires;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.core.bind.annotation.Bindable;
import io.micronaut.messaging.annotation.MessageBody;
import io.micronaut.messaging.annotation.MessageHeader;
import io.micronaut.retry.annotation.Retryable;
import io.micronaut.transaction.TransactionDefinition.Isolation;
import io.micronaut.transaction.TransactionDefinition.Propagation;
import io.micronaut.transaction.annotation.Transactional;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import kotlin.Unit;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.CoroutineContext;
import kotlinx.coroutines.DelayKt;
import reactor.core.publisher.Mono;

/** One listener for each feature. Each writes notes that begin with the subject of its event. */
@Singleton
@Requires(property = "micronaut.application.name", value = "features")
class Features implements WarrenCustomizer {
    @Event("feature.isolated.v1")
    record Isolated(String id) {}

    @Event("feature.slow.v1")
    record Slow(String id) {}

    @Event("feature.read.v1")
    record Read(String id, boolean writes) {}

    @Event("feature.kept.v1")
    record Kept(String id, boolean matchesRule) {}

    @Event("feature.kept-by-jakarta.v1")
    record KeptByJakarta(String id) {}

    @Event("feature.elsewhere.v1")
    record Elsewhere(String id) {}

    @Event("feature.future.v1")
    record Later(String id, boolean fails) {}

    @Event("feature.reactive.v1")
    record Reactive(String id, boolean fails) {}

    @Event("feature.suspended.v1")
    record Suspended(String id) {}

    @Event("feature.valued.v1")
    record Valued(String id) {}

    @Event("feature.headed.v1")
    record Headed(String id) {}

    @Introspected
    @Event("feature.validated.v1")
    record Validated(String id, @NotBlank String name) {}

    @Event("feature.generic.v1")
    record Generic<T>(String id, T content) {}

    @Event("feature.inherited.v1")
    record Inherited(String id) {}

    @Event("feature.repeated.v1")
    record Repeated(String id) {}

    @Event("feature.echoed.v1")
    record Echoed(String id) {}

    @Event("feature.swallowed.v1")
    record Swallowed(String id) {}

    @Event("feature.calling.v1")
    record Calling(String id) {}

    @Event("feature.calling-strictly.v1")
    record CallingStrictly(String id) {}

    @Event("feature.catching.v1")
    record Catching(String id) {}

    sealed interface Shape {}

    @Event("feature.circle.v1")
    record Circle(String id) implements Shape {}

    @Event("feature.square.v1")
    record Square(String id) implements Shape {}

    record Line(int cents) {}

    @Around
    @Retention(RetentionPolicy.RUNTIME)
    @interface Swallowing {}

    @InterceptorBean(Swallowing.class)
    static class Fallback implements MethodInterceptor<Object, Object> {
        @Override
        public Object intercept(MethodInvocationContext<Object, Object> call) {
            try {
                return call.proceed();
            } catch (Exception e) {
                ((Features) call.getTarget()).note("swallowed fallback");
                return null;
            }
        }
    }

    abstract static class Base<E> {
        @Inject
        Features features;

        @WarrenListener
        public void on(E event) {
            features.note("inherited " + event);
        }
    }

    @Prototype
    @Requires(property = "micronaut.application.name", value = "features")
    static class Derived extends Base<Inherited> {}

    @Event("feature.pick.v1")
    record Pick(String id, String item) {}

    @Event("feature.picked.v1")
    record Picked(String id) {}

    @Event("feature.added.v1")
    record Added(String id, String item) {}

    record Basket(String id, List<String> items) {}

    /** Its listener is the participant of a list, of alternatives, of a loop and of a pivot. */
    // spotless:off
    static final SagaDefinition<Basket> BASKET = SagaDefinition.of("basket", Basket.class, Basket::id)
            .updatesOn(Added.class, (it, added) -> new Basket(it.id(), List.of("pen", added.item())))
            .repeat("filling", it -> it.items().isEmpty(), body -> body.sleep("pause", ofMillis(50)))
            .forEach("item", Basket::items, it -> it, s -> pick(s, it -> new Pick(it.data().id(), it.item())))
            .step("box", s -> pick(s, it -> new Pick(it.id(), "ignored")).timeout(ofMillis(300))
                    .remind(ofMillis(1), Echoed.class, it -> new Echoed(it.id() + " reminder")))
            .orElse("bag", s -> pick(s, it -> new Pick(it.id(), "bag")))
            .step("seal", s -> pick(s, it -> new Pick(it.id(), "seal")).pivot());
    // spotless:on

    private static <T> StepBuilder<T> pick(StepBuilder<T> step, Function<T, Pick> command) {
        return step.publish(Pick.class, command).completesOn(Picked.class).timeout(ofMinutes(5));
    }

    @WarrenListener
    public void on(Pick event) {
        if (!event.item().equals("ignored")) {
            note(event.id() + " " + event.item());
            warren.publish(new Picked(event.id()));
        }
    }

    @Factory
    @Requires(property = "micronaut.application.name", value = "features")
    static class SagaBeans {
        @Singleton
        SagaDefinition<Basket> basket() {
            return BASKET;
        }
    }

    final List<String> seen = new CopyOnWriteArrayList<>();
    private final AtomicInteger repeats = new AtomicInteger();

    @Inject
    Connection connection;

    @Inject
    WarrenTemplate warren;

    @Override
    public void customize(WarrenBuilder service) {
        for (Class<?> type : Features.class.getDeclaredClasses()) {
            if (type.isAnnotationPresent(Event.class)) {
                service.publishes(type);
            }
        }
    }

    List<String> texts(String query, Object... values) {
        try {
            return Sql.select(connection, query, row -> row.columns().getString(1), values);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    void note(String text) {
        texts("insert into notes values (?) returning text", text);
    }

    private String show(String setting) {
        return texts("show " + setting).getFirst();
    }

    @Transactional
    <T> T inTransaction(Callable<T> work) throws Exception {
        return work.call();
    }

    @Transactional(readOnly = true)
    void publishReadOnly() {
        warren.publish(new Echoed("no"));
    }

    @WarrenListener
    @Transactional(isolation = Isolation.SERIALIZABLE)
    void on(Isolated event) {
        note(event.id() + " " + show("transaction_isolation"));
    }

    @Transactional(isolation = Isolation.REPEATABLE_READ)
    void repeatable(String id) {
        note(id + " " + show("transaction_isolation"));
    }

    @Transactional(isolation = Isolation.SERIALIZABLE, propagation = Propagation.REQUIRES_NEW)
    void separate(String id) {
        note(id + " " + show("transaction_isolation"));
    }

    /** Micronaut also intercepts the calls within a bean. */
    @WarrenListener
    void on(Calling event) {
        try {
            if (event.id().endsWith("separate")) {
                separate(event.id());
            } else {
                repeatable(event.id());
            }
        } catch (RuntimeException e) {
            note("called in vain");
        }
    }

    @WarrenListener
    @Transactional(isolation = Isolation.SERIALIZABLE)
    void on(CallingStrictly event) {
        repeatable(event.id());
    }

    @WarrenListener(retries = 0)
    void on(Catching event) throws Exception {
        try {
            inTransaction(() -> {
                if (event.id().endsWith("sql")) {
                    texts("select 1 / 0");
                }
                throw new IllegalStateException("overdrawn");
            });
        } catch (IllegalStateException e) {
            if (event.id().endsWith("directly")) {
                warren.publish(new Echoed(event.id()));
            } else {
                inTransaction(Executors.callable(() -> warren.publish(new Echoed(event.id()))));
            }
        }
    }

    @WarrenListener(retries = 0)
    @Transactional(timeout = 1)
    void on(Slow event) {
        note(event.id());
        texts("select pg_sleep(30)");
    }

    @WarrenListener(retries = 0)
    @Transactional(readOnly = true)
    void on(Read event) {
        if (event.writes()) {
            note(event.id());
        }
        seen.add(event.id() + " " + show("transaction_read_only"));
    }

    @WarrenListener(retries = 1, retryDelay = "5ms")
    @Transactional(noRollbackFor = IllegalArgumentException.class)
    void on(Kept event) throws IOException {
        note(event.id());
        if (event.matchesRule()) {
            throw new IllegalArgumentException("declined");
        }
        throw new IOException("checked");
    }

    @WarrenListener(retries = 0, batchSize = 10)
    @jakarta.transaction.Transactional(dontRollbackOn = IllegalArgumentException.class)
    void on(KeptByJakarta event) {
        note(event.id());
        throw new IllegalArgumentException("declined");
    }

    @WarrenListener
    @Transactional(transactionManager = "default", isolation = Isolation.REPEATABLE_READ)
    void on(Elsewhere event) {
        note(event.id() + " " + show("transaction_isolation"));
    }

    @WarrenListener(retries = 0)
    CompletableFuture<Void> on(Later event) {
        note(event.id());
        return CompletableFuture.runAsync(() -> failIf(event.fails()));
    }

    @WarrenListener(retries = 0)
    Mono<Void> on(Reactive event) {
        return Mono.fromRunnable(() -> {
            note(event.id());
            failIf(event.fails());
        });
    }

    /** What Kotlin compiles from a suspend function that calls {@code delay} and then writes. */
    @WarrenListener
    Object on(Suspended event, Continuation<? super Unit> caller) {
        var afterDelay = new Continuation<Unit>() {
            @Override
            public CoroutineContext getContext() {
                return caller.getContext();
            }

            @Override
            public void resumeWith(Object result) {
                note(event.id());
                caller.resumeWith(Unit.INSTANCE);
            }
        };
        return DelayKt.delay(5, afterDelay);
    }

    private static void failIf(boolean fails) {
        if (fails) {
            throw new IllegalStateException("the mail server is down");
        }
    }

    @WarrenListener
    boolean on(Valued event) {
        note(event.id());
        return true;
    }

    @WarrenListener
    void on(
            @MessageHeader("count") int count,
            @MessageBody Headed event,
            @MessageHeader @Bindable(defaultValue = "kg") String unit,
            @MessageHeader("none") Optional<String> none) {
        note(event.id() + " " + count + " " + unit + " " + none);
    }

    @WarrenListener(retries = 0)
    void on(@Valid Validated event) {
        note(event.id());
    }

    @WarrenListener
    void on(Generic<Line> event) {
        note(event.id() + " " + event.content().cents());
    }

    @WarrenListener
    void on(Shape shape) {
        note("shape " + shape);
    }

    @WarrenListener(retries = 0)
    @Retryable(delay = "1ms")
    @Transactional
    void on(Repeated event) {
        int call = repeats.incrementAndGet();
        note(event.id() + " call " + call);
        warren.publish(new Echoed(event.id() + " echo " + call));
        failIf(call < 3);
    }

    @WarrenListener
    void on(Echoed event) {
        note(event.id());
    }

    @WarrenListener(retries = 0)
    @Swallowing
    void on(Swallowed event) {
        note(event.id() + " half");
        texts("select 1 from no_such_table");
    }
}
