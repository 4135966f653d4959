package dev.warren.system.rig;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Command;

/** The POSIX signals that Java cannot send. */
enum Signal {
    /** Freezes the process: it holds its ports, its connections and its locks, and does nothing. */
    STOP,
    /** Resumes a suspended process. */
    CONT;

    /** @throws LocalException {@code SIGNAL_NOT_SENT} when there is no such process */
    void send(long pid) {
        var outcome = Command.of("kill", "-" + name(), Long.toString(pid)).run();
        if (!outcome.succeeded()) {
            throw new LocalException(
                    "SIGNAL_NOT_SENT", "Could not send SIG" + name() + " to process " + pid + ": " + outcome.tail());
        }
    }
}
