package dev.warren.spring;

import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.encoding.KotlinTypes;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers by which way each event object was first published, for as long as the application holds the object.
 * Objects are compared by identity, because two equal events are still two events. An instance that stands for many
 * events is left to {@link SharedEvents}. Thread-safe.
 */
final class EventOrigins {

    enum Origin {
        WARREN,
        SPRING
    }

    private static final ClassValue<Boolean> HAS_SHARED_INSTANCES = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return Enum.class.isAssignableFrom(type) || KotlinTypes.isObject(type);
        }
    };

    /** Stands for the message of an instance that the mapper has returned for several. */
    private static final UUID SEVERAL = new UUID(0, 0);

    private final Map<Key, Origin> origins = new ConcurrentHashMap<>();
    private final Map<Key, UUID> messages = new ConcurrentHashMap<>();
    private final ReferenceQueue<Object> collected = new ReferenceQueue<>();
    private final SharedEvents shared = new SharedEvents();

    boolean is(Object event, Origin origin) {
        return isShared(event) ? shared.is(event, origin) : origins.get(new Key(event, null)) == origin;
    }

    /** Does nothing if the object already has an origin. It is forgotten if the current transaction rolls back. */
    void remember(Object event, Origin origin) {
        if (isShared(event)) {
            shared.remember(event, origin);
        }
        rememberOrdinary(event, origin);
    }

    /** Runs a listener's call with the object that was read from a message. */
    void receive(Object event, UUID message, ConsumeInterceptor.Next call) throws Exception {
        messages.merge(new Key(event, collected), message, (first, next) -> first.equals(next) ? first : SEVERAL);
        rememberOrdinary(event, Origin.WARREN);
        if (isShared(event)) {
            // The callbacks of the listener's transaction run after its call.
            shared.remember(event, Origin.WARREN);
        }
        shared.inListenerCall(event, call);
    }

    boolean isSharedAndReceived(Object event) {
        return isShared(event) && messages.containsKey(new Key(event, null));
    }

    /** Returns whether it is a shared instance that has first taken this way, at any time. */
    boolean isSharedAndWas(Object event, Origin origin) {
        return isShared(event) && origins.get(new Key(event, null)) == origin;
    }

    private boolean isShared(Object event) {
        return HAS_SHARED_INSTANCES.get(event.getClass()) || SEVERAL.equals(messages.get(new Key(event, null)));
    }

    private void rememberOrdinary(Object event, Origin origin) {
        for (Reference<?> gone = collected.poll(); gone != null; gone = collected.poll()) {
            origins.remove((Key) gone);
            messages.remove((Key) gone);
        }
        var key = new Key(event, collected);
        if (origins.putIfAbsent(key, origin) == null) {
            new TransactionOutcome(() -> origins.remove(key)).follow();
        }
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
