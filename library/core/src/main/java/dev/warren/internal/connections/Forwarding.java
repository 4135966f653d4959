package dev.warren.internal.connections;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Wraps a JDBC object in order to change a few of its many methods. */
public final class Forwarding {

    /** Receives every call of a wrapper, except {@code equals}. */
    @FunctionalInterface
    public interface Interceptor {
        @Nullable
        Object intercept(Call call) throws SQLException;
    }

    /** One call of a wrapper. Changes to its arguments are passed on. */
    public record Call(Object target, Method method, Object[] arguments) {

        public String name() {
            return method.getName();
        }

        /** Calls the wrapped object. */
        public @Nullable Object proceed() throws SQLException {
            try {
                return method.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                switch (e.getCause()) {
                    case SQLException cause -> throw cause;
                    case RuntimeException cause -> throw cause;
                    case Error cause -> throw cause;
                    case null, default -> throw new SQLException(e);
                }
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("Internal error: cannot call the non-public JDBC method " + method, e);
            }
        }
    }

    private Forwarding() {}

    /** @param type the interface that the wrapper implements */
    public static <T> T to(Object target, Class<T> type, Interceptor interceptor) {
        return type.cast(Proxy.newProxyInstance(
                Forwarding.class.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> method.getName().equals("equals")
                        ? Boolean.valueOf(proxy == arguments[0])
                        : interceptor.intercept(
                                new Call(target, method, arguments == null ? new Object[0] : arguments))));
    }
}
