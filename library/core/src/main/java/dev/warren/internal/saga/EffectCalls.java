package dev.warren.internal.saga;

import dev.warren.internal.connections.Failures;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import dev.warren.saga.EffectHandler;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaInput;
import dev.warren.saga.Step;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the handlers of one saga's effects, and converts each outcome to an input. */
public record EffectCalls(String saga, SagaDecider<?> decider, Map<String, EffectHandler> effects) {

    private static final Logger log = LoggerFactory.getLogger(EffectCalls.class);
    private static final int LONGEST_REASON = 500;

    /** For a simulation, whose instances have no ids. */
    public SagaInput perform(SagaCall call) {
        return perform(call, idempotencyKey(null, call, call.round(), Map.of()), Callable::call);
    }

    /** @param instance null for an instance of a release that had no ids, which keeps its keys */
    UUID idempotencyKey(@Nullable UUID instance, SagaCall call, int request, Map<String, String> formerNames) {
        String step = StepNames.renamed(call.step(), formerNames);
        if (instance != null) {
            return CommandIds.of(instance, step, request);
        }
        String identity = saga + "/" + step + "/" + request + "/" + call.key();
        return UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8));
    }

    Duration timeout(SagaCall call) {
        return Objects.requireNonNull(decider.stepNamed(call.step()).timeout());
    }

    /** Runs the handler of an effect. */
    interface Invoker {
        Object invoke(Callable<Object> handler) throws Exception;
    }

    SagaInput perform(SagaCall call, UUID idempotencyKey, Invoker invoker) {
        EffectHandler handler = Objects.requireNonNull(effects.get(call.effect()));
        try {
            return call.succeeded(
                    invoker.invoke(() -> handler.call().perform(call.request(), idempotencyKey.toString())));
        } catch (NonRetryableException e) {
            log.info("Effect {} of saga {} was refused", call.effect(), saga);
            return call.failed(shorten(String.valueOf(e.getMessage())), true);
        } catch (Calls.TimedOutException e) {
            return call.failed(SagaDecider.TIMED_OUT, false);
        } catch (Exception | StackOverflowError | LinkageError | AssertionError e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            log.warn(
                    "Effect {} of saga {} failed at attempt {}. It is retried if its retry settings allow; otherwise"
                            + " its step or compensation fails. If this repeats, fix the cause",
                    call.effect(),
                    saga,
                    call.attempt(),
                    e);
            return Failures.causes(e).stream().anyMatch(retries(call)::excludes)
                    ? call.abandoned(shorten(e.toString()))
                    : call.failed(shorten(e.toString()), false);
        }
    }

    private Retries retries(SagaCall call) {
        Step<?> step = decider.stepNamed(call.step());
        return call.isCompensation()
                ? Objects.requireNonNull(step.compensation()).retries()
                : step.retries();
    }

    private static String shorten(String reason) {
        return reason.length() <= LONGEST_REASON ? reason : reason.substring(0, LONGEST_REASON) + "…";
    }
}
