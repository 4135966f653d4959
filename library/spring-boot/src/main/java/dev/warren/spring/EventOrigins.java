package dev.warren.spring;

import dev.warren.messaging.ConsumeInterceptor;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Remembers by which way each event object was first published or received. Objects are compared by identity, because
 * two equal events are still two events. Thread-safe.
 */
final class EventOrigins {

    enum Origin {
        WARREN,
        SPRING
    }

    private final Map<Key, Origin> ever = new ConcurrentHashMap<>();
    private final ReferenceQueue<Object> collected = new ReferenceQueue<>();
    private final ThreadLocal<Map<Object, Origin>> inCall = new ThreadLocal<>();

    /** Spring suspends a connection holder with its transaction, and keeps it for the callbacks after the commit. */
    private final Map<ConnectionHolder, Map<Object, Origin>> inTransaction =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** Returns whether the object has this origin in the current transaction or listener call. */
    boolean is(Object event, Origin origin) {
        return scopes().stream().anyMatch(it -> it.get(event) == origin);
    }

    /** Returns whether the object has first taken this way, at any time. */
    boolean was(Object event, Origin origin) {
        return ever.get(new Key(event, null)) == origin;
    }

    /** Does nothing if the object already has an origin. It is forgotten if the current transaction rolls back. */
    void remember(Object event, Origin origin) {
        scopes().forEach(scope -> putUntilRollback(scope, event, origin));
        putUntilRollback(ever, newKey(event), origin);
    }

    /** Runs a listener's call with the object that was read from a message. */
    void receive(Object event, ConsumeInterceptor.Next call) throws Exception {
        Map<Object, Origin> outer = inCall.get();
        inCall.set(new IdentityHashMap<>(2));
        try {
            scopes().forEach(scope -> scope.put(event, Origin.WARREN));
            ever.put(newKey(event), Origin.WARREN);
            call.proceed();
        } finally {
            if (outer == null) {
                inCall.remove();
            } else {
                inCall.set(outer);
            }
        }
    }

    private List<Map<Object, Origin>> scopes() {
        var scopes = new ArrayList<Map<Object, Origin>>();
        for (Object resource :
                TransactionSynchronizationManager.getResourceMap().values()) {
            if (resource instanceof ConnectionHolder holder) {
                scopes.add(inTransaction.computeIfAbsent(holder, it -> new IdentityHashMap<>(2)));
            }
        }
        if (inCall.get() != null) {
            scopes.add(inCall.get());
        }
        return scopes;
    }

    private static <K> void putUntilRollback(Map<K, Origin> origins, K event, Origin origin) {
        if (origins.putIfAbsent(event, origin) == null) {
            new TransactionOutcome(() -> origins.remove(event)).follow();
        }
    }

    private Key newKey(Object event) {
        for (Reference<?> gone = collected.poll(); gone != null; gone = collected.poll()) {
            ever.remove((Key) gone);
        }
        return new Key(event, collected);
    }

    private static final class Key extends WeakReference<Object> {

        private final int hash;

        Key(Object event, @Nullable ReferenceQueue<Object> queue) {
            super(event, queue);
            hash = System.identityHashCode(event);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            Object event = get();
            return this == other || (event != null && other instanceof Key key && key.refersTo(event));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }
}
