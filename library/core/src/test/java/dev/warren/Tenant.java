package dev.warren;

import org.jspecify.annotations.Nullable;

/** The tenant of the current thread, as an application keeps it, and the manual's interceptors for it. */
final class Tenant implements AutoCloseable {
    private static final ThreadLocal<@Nullable String> CURRENT = new ThreadLocal<>();

    private Tenant() {}

    @SuppressWarnings({"try", "unused"}) // the manual names the resource
    static WarrenBuilder intercepting(WarrenBuilder service) {
        service.publishes(Workshop.Job.class)
                // manual:begin
                .publishInterceptor((event, headers) -> headers.put("tenant", Tenant.current()))
                .consumeInterceptor((message, next) -> {
                    try (var scope = Tenant.enter(message.headers().get("tenant"))) {
                        next.proceed();
                    }
                })
                // manual:end
                .publishes(Workshop.Note.class);
        return service;
    }

    static @Nullable String current() {
        return CURRENT.get();
    }

    static Tenant enter(@Nullable String name) {
        CURRENT.set(name);
        return new Tenant();
    }

    @Override
    public void close() {
        CURRENT.remove();
    }
}
