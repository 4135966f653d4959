package dev.warren.system.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/** Keeps the services quiet while everything goes wrong that can. */
final class Silence implements BeforeAllCallback, AfterAllCallback {

    private static final Logger SERVICES = (Logger) LoggerFactory.getLogger("dev.warren");

    /** Classes run at once. */
    private static int silent;

    private static Level before;

    @Override
    public void beforeAll(ExtensionContext context) {
        synchronized (Silence.class) {
            if (silent++ == 0) {
                before = SERVICES.getLevel();
                SERVICES.setLevel(Level.OFF);
            }
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        synchronized (Silence.class) {
            if (--silent == 0) {
                SERVICES.setLevel(before);
            }
        }
    }
}
