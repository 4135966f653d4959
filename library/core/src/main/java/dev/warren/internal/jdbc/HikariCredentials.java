package dev.warren.internal.jdbc;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Method;

/** Lets the pool of the migrations log in as the application's does. It uses reflection, because HikariCP 5 lacks the methods. */
final class HikariCredentials {

    private HikariCredentials() {}

    static void copy(HikariDataSource from, HikariDataSource to) {
        try {
            for (Method getter : HikariConfig.class.getMethods()) {
                if (isUsed(getter.getName(), from)) {
                    HikariConfig.class
                            .getMethod(getter.getName().replace("get", "set"), getter.getReturnType())
                            .invoke(to, getter.invoke(from));
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "The migrations cannot use the pool's credentials. Set messaging.migrations.username", e);
        }
    }

    private static boolean isUsed(String getter, HikariDataSource pool) throws NoSuchMethodException {
        return getter.equals("getCredentialsProvider")
                || (getter.equals("getCredentials") && overrides(pool, getter) && !overrides(pool, "getPassword"));
    }

    private static boolean overrides(HikariDataSource pool, String getter) throws NoSuchMethodException {
        return !pool.getClass().getMethod(getter).getDeclaringClass().isAssignableFrom(HikariDataSource.class);
    }
}
