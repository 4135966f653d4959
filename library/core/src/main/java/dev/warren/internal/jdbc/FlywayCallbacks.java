package dev.warren.internal.jdbc;

import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.function.BiConsumer;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;

/** Callbacks that every Flyway can call: an application brings its own, and from 12 on their methods take other types under the same names. */
final class FlywayCallbacks {

    private FlywayCallbacks() {}

    static Callback on(Set<Event> events, BiConsumer<Event, Context> step) {
        return (Callback) Proxy.newProxyInstance(
                Callback.class.getClassLoader(),
                new Class<?>[] {Callback.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "supports" -> events.contains(arguments[0]);
                    case "canHandleInTransaction" -> true;
                    case "getCallbackName" -> step.getClass().getSimpleName();
                    case "handle" -> {
                        step.accept((Event) arguments[0], (Context) arguments[1]);
                        yield null;
                    }
                    default -> method.invoke(step, arguments);
                });
    }
}
