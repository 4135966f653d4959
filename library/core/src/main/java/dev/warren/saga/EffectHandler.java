package dev.warren.saga;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * The code that performs an {@link Effect}. Create it with {@link Effect#handledBy}.
 *
 * <p>The code runs on a virtual thread, outside any transaction. It may block, and is interrupted at its step's
 * timeout. It must be thread-safe. It can be called again for the same step, with the same idempotency key, so pass that key to
 * the other system.
 *
 * <p>Throw {@link dev.warren.messaging.NonRetryableException} if the other system refused and nothing happened. The
 * step then fails immediately. After any other exception the outcome is unknown: the call is retried, and finally
 * compensated.
 */
@API(status = STABLE)
public record EffectHandler(String name, Effect.Call<Object, Object> call) {}
