package dev.warren.internal.handlers;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.BaseStream;
import org.jspecify.annotations.Nullable;

/**
 * Waits for the asynchronous result of a listener.
 *
 * @param isReactive whether the framework can turn a type into a publisher
 */
public record Completion(Predicate<Class<?>> isReactive, Function<Object, Flow.Publisher<?>> toPublisher) {
    private static final List<String> REACTIVE_PACKAGES = List.of(
            "io.reactivex.", "io.smallrye.mutiny.", "kotlinx.coroutines.", "org.reactivestreams.", "reactor.core.");

    boolean awaits(Class<?> type) {
        return Future.class.isAssignableFrom(type)
                || CompletionStage.class.isAssignableFrom(type)
                || Flow.Publisher.class.isAssignableFrom(type)
                || isReactive.test(type);
    }

    /** Returns whether a type stands for work that has not been done when the listener returns it. */
    static boolean isUnfinishedWork(Class<?> type) {
        return type == Callable.class
                || type == Runnable.class
                || type == Supplier.class
                || BaseStream.class.isAssignableFrom(type)
                || REACTIVE_PACKAGES.stream().anyMatch(type.getName()::startsWith);
    }

    /** Blocks until the result is complete, and throws its failure. The listener's timeout reports a long wait. */
    void await(@Nullable Object result) throws Exception {
        if (result == null || !awaits(result.getClass())) {
            return;
        }
        Future<?> future = switch (result) {
            case Future<?> it -> it;
            case CompletionStage<?> it -> it.toCompletableFuture();
            case Flow.Publisher<?> it -> drain(it);
            default -> drain(toPublisher.apply(result));
        };
        try {
            await(future.get());
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    private static Future<?> drain(Flow.Publisher<?> publisher) {
        var done = new CompletableFuture<Boolean>();
        publisher.subscribe(new Flow.Subscriber<Object>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
            }

            @Override
            public void onNext(Object item) {}

            @Override
            public void onError(Throwable failure) {
                done.completeExceptionally(failure);
            }

            @Override
            public void onComplete() {
                done.complete(true);
            }
        });
        return done;
    }
}
