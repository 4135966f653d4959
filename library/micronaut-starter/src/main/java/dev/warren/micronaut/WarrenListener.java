package dev.warren.micronaut;

import io.micronaut.context.annotation.Executable;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a bean method as the handler of an event. The method takes the event and, optionally, a
 * {@link dev.warren.messaging.MessageMetadata}. By default it runs in one transaction with everything that it stores
 * and publishes, so each event takes effect exactly once.
 *
 * <p>An exception rolls back the transaction. The event is retried and finally becomes a dead letter; a
 * {@link dev.warren.messaging.NonRetryableException} makes it a dead letter immediately.
 *
 * <p>The method's {@code @Transactional} attributes apply to that transaction, and an asynchronous result is awaited.
 * The application does not start if a declaration cannot be honoured, such as {@code @Async} or {@code REQUIRES_NEW}.
 * With {@code readOnly}, a write or a {@code publish} fails the attempt.
 *
 * <p>Listeners share one thread unless they set {@link #concurrency}. Durations use the format of
 * {@code application.properties}, such as {@code 500ms}, and can be property placeholders.
 *
 * <p>The event can be of a sealed or generic type. The method can also take {@code @MessageHeader} parameters, and can
 * be a Kotlin {@code suspend} function. A missing header makes a dead letter, and so does an event that fails
 * {@code @Valid}, after its retries. {@code ConsumeInterceptor} beans run around the call in their {@code @Order}.
 *
 * <p>If {@code noRollbackFor} or Jakarta's {@code dontRollbackOn} matches an exception, the listener's changes are
 * committed, and the event becomes a dead letter that no redrive handles again. To record each failed attempt, call a
 * {@code REQUIRES_NEW} method instead.
 *
 * <p>A called {@code @Transactional} method joins the transaction, so its {@code timeout} and {@code readOnly} do not
 * apply. If it declares a higher isolation level, the event becomes a dead letter. If the listener catches its
 * exception, the attempt still fails, unless {@code noRollbackFor} matches. With other advice, such as
 * {@code @Retryable}, each call runs in a savepoint that is undone if the call throws.
 *
 * <p>A transaction synchronization that such a failed call has registered still runs.
 *
 * <p>The class must be a bean. Warren calls the instance that the application uses: that of a factory, the
 * {@code @Primary} one of several, or a mock or a factory's replacement whose type has the method. If another class
 * replaces the bean, only that class's listeners are called. A bean that its decorator injects keeps its events, unless
 * the decorator has a listener for them.
 *
 * @since 0.1.0
 */
@Documented
@Executable(processOnStartup = true)
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface WarrenListener {

    /**
     * The listener's name, which gives it a separate queue, inbox entries and dead letters. Set it when you add a
     * listener for an event that already has one. If several listeners of an event have no name, each is named after
     * its bean, method and event. A release that would thereby rename a listener does not start.
     */
    String name() default "";

    /**
     * The existing queues from which the listener consumes, as with Micronaut RabbitMQ's {@code @Queue}. It then gets only their
     * messages, and no other listener does; see {@link dev.warren.HandlerBuilder#queues}. Listeners for different
     * classes can share a queue if their other attributes are equal. The default {@link #name} is this text.
     *
     * <p>Such a listener must have {@code @Transactional}, or set {@link #transactional} to false.
     *
     * <p>A value can contain property placeholders.
     */
    String[] queues() default {};

    /**
     * The number of dedicated threads in each instance, up to 1,000. A listener with dedicated threads also has a
     * dedicated queue. The default, 0, uses the shared thread.
     */
    int concurrency() default 0;

    /**
     * Whether the listener runs in a transaction. If false, it is called at least once for each event, on dedicated
     * threads and without holding a database connection. Use false for calls to other systems.
     */
    boolean transactional() default true;

    /** The maximum number of events in one transaction; see {@link dev.warren.HandlerBuilder#batch}. */
    int batchSize() default 1;

    /** The time after which no more events are added to a batch. Used only if {@link #batchSize} is above 1. */
    String batchTime() default "100ms";

    /**
     * How long a call may run before it is reported in health, metrics and the log. The call is not interrupted. The
     * default is {@code messaging.handlers.timeout}, 60 seconds.
     */
    String timeout() default "";

    /**
     * The number of retries before the event becomes a dead letter. The default, -1, uses the schedule of the event
     * type, which is {@link dev.warren.messaging.Retries#DEFAULT} unless a {@link WarrenCustomizer} changes it.
     */
    int retries() default -1;

    /**
     * The delay before each retry, or before the first retry if {@link #maxRetryDelay} is set. Requires
     * {@link #retries}. The default is 1 second.
     */
    String retryDelay() default "";

    /** Enables exponential back-off: the delay doubles up to this value, with jitter. Requires {@link #retries}. */
    String maxRetryDelay() default "";

    /** Exception types that make the event a dead letter immediately. Subtypes and causes also match. */
    Class<? extends Throwable>[] noRetryFor() default {};

    /**
     * The most messages that each instance starts in a period of up to a minute, such as {@code 10/1s}. It can be a
     * property placeholder. See {@link dev.warren.HandlerBuilder#rateLimit}.
     */
    String rateLimit() default "";

    /** Whether messages wait while the listener keeps failing; see {@link dev.warren.HandlerBuilder#circuitBreaker}. */
    boolean circuitBreaker() default false;
}
