package dev.warren.internal.saga;

import dev.warren.internal.events.ApplicationHeaders;
import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.PublishInterceptor;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries the headers of the application's interceptors into a saga and out to its calls. Thread-safe. */
public final class SagaInterceptors {

    private static final Logger log = LoggerFactory.getLogger(SagaInterceptors.class);

    /** Characters. Even at three bytes each, they fit into the headers of every message. */
    private static final int LONGEST_HEADERS = 32_000;

    private final List<PublishInterceptor> publishing;
    private final List<ConsumeInterceptor> consuming;

    public SagaInterceptors(List<PublishInterceptor> publishing, List<ConsumeInterceptor> consuming) {
        this.publishing = List.copyOf(publishing);
        this.consuming = List.copyOf(consuming);
    }

    public boolean addsHeaders() {
        return !publishing.isEmpty();
    }

    /**
     * Returns the headers of a new instance. A failure prevents the start, because the instance would run without its
     * tenant.
     *
     * @param start the message that starts the instance, or null if the calling thread does
     */
    public Map<String, String> headers(String saga, Object data, @Nullable MessageMetadata start) {
        if (publishing.isEmpty()) {
            return Map.of();
        }
        try {
            return start == null ? headers(data) : around(start, () -> headers(data));
        } catch (NonRetryableException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(
                    ("Saga %s cannot start, because an interceptor failed: %s. A publish interceptor also receives the"
                                    + " saga's data, so it must accept a %s")
                            .formatted(saga, e, data.getClass().getName()),
                    e);
        }
    }

    private Map<String, String> headers(Object data) {
        Map<String, String> headers = ApplicationHeaders.intercepted(data, Map.of(), publishing);
        int length = headers.toString().length();
        if (length > LONGEST_HEADERS) {
            throw new IllegalArgumentException(
                    "A saga's headers may have %s characters but had %s".formatted(LONGEST_HEADERS, length));
        }
        return Map.copyOf(headers);
    }

    /** Runs the work inside the consume interceptors. Once it has run, its outcome stands whatever they do. */
    public <T> T around(MessageMetadata message, Callable<T> work) throws Exception {
        var outcome = new FutureTask<>(work);
        try {
            proceed(0, message, outcome);
        } catch (Exception e) {
            if (!outcome.isDone()) {
                throw e;
            }
            if (outcome.state() == Future.State.SUCCESS) {
                log.warn(
                        "An interceptor failed after {} had succeeded. The failure is ignored and causes no retry. Fix"
                                + " the interceptor",
                        message.type(),
                        e);
            }
        }
        if (!outcome.isDone()) {
            throw new IllegalStateException("A ConsumeInterceptor returned without calling next.proceed()");
        }
        return resultOf(outcome);
    }

    private void proceed(int position, MessageMetadata message, FutureTask<?> work) throws Exception {
        if (position < consuming.size()) {
            consuming.get(position).intercept(message, () -> proceed(position + 1, message, work));
        } else {
            work.run();
            resultOf(work);
        }
    }

    private static <T> T resultOf(Future<T> done) throws Exception {
        try {
            return done.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }
}
