package dev.warren.spring;

import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.spring.EventOrigins.Origin;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Remembers the origins of instances that stand for many events, such as enum constants. An origin lasts for the
 * current transaction and the current listener call. Thread-safe.
 */
final class SharedEvents {

    private final ThreadLocal<Map<Object, Origin>> inCall = new ThreadLocal<>();

    /** Spring suspends a transaction's synchronizations with it, and discards them at its end. */
    private static final class InTransaction implements TransactionSynchronization {
        final Map<Object, Origin> origins = new IdentityHashMap<>(2);
    }

    void inListenerCall(Object received, ConsumeInterceptor.Next call) throws Exception {
        Map<Object, Origin> outer = inCall.get();
        var origins = new IdentityHashMap<Object, Origin>(2);
        origins.put(received, Origin.WARREN);
        inCall.set(origins);
        try {
            call.proceed();
        } finally {
            if (outer == null) {
                inCall.remove();
            } else {
                inCall.set(outer);
            }
        }
    }

    boolean is(Object event, Origin origin) {
        return scopes().stream().anyMatch(it -> it.get(event) == origin);
    }

    void remember(Object event, Origin origin) {
        for (Map<Object, Origin> scope : scopes()) {
            if (scope.putIfAbsent(event, origin) == null) {
                new TransactionOutcome(() -> scope.remove(event)).follow();
            }
        }
    }

    private List<Map<Object, Origin>> scopes() {
        return Stream.of(inCall.get(), inTransaction()).filter(Objects::nonNull).toList();
    }

    private @Nullable Map<Object, Origin> inTransaction() {
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            return null;
        }
        for (var it : TransactionSynchronizationManager.getSynchronizations()) {
            if (it instanceof InTransaction known) {
                return known.origins;
            }
        }
        var created = new InTransaction();
        TransactionSynchronizationManager.registerSynchronization(created);
        return created.origins;
    }
}
