package dev.warren.internal.jdbc;

import java.util.regex.Pattern;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.logging.Log;
import org.flywaydb.core.api.logging.LogFactory;
import org.flywaydb.core.api.output.MigrateResult;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs as Flyway does, except for its advice to upgrade it for a newer PostgreSQL. An application's BOM selects the
 * version of Flyway, and Warren is tested with those versions. An application's own instance of Flyway still warns.
 *
 * @param migrating the thread to which the exception applies, because all instances of Flyway share one log
 */
record FlywayLog(Logger log, Thread migrating) implements Log {
    private static final Pattern NEWER_DATABASE = Pattern.compile("is newer than (this version of|the version) Flyway");

    static MigrateResult migrate(Flyway flyway) {
        Thread migrating = Thread.currentThread();
        LogFactory.setLogCreator(type -> new FlywayLog(LoggerFactory.getLogger(type), migrating));
        try {
            return flyway.migrate();
        } finally {
            LogFactory.setLogCreator(null);
        }
    }

    @Override
    public void warn(String message) {
        if (Thread.currentThread().equals(migrating)
                && NEWER_DATABASE.matcher(message).find()) {
            log.debug("{}", message);
        } else {
            log.warn("{}", message);
        }
    }

    @Override
    public boolean isDebugEnabled() {
        return log.isDebugEnabled();
    }

    @Override
    public void debug(String message) {
        log.debug("{}", message);
    }

    @Override
    public void info(String message) {
        log.info("{}", message);
    }

    @Override
    public void error(String message) {
        log.error("{}", message);
    }

    @Override
    public void error(String message, Exception e) {
        log.error("{}", message, e);
    }

    /** Flyway's own SLF4J log drops these too. */
    @Override
    public void notice(String message) {}
}
