package dev.warren.build;

import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** The JVM ignores the priorities of threads, but Linux can change that of a single thread. */
final class LowPriority {
    private LowPriority() {}

    /** Leaves the current thread only the CPU time that other programs do not use. Returns whether it could. */
    static boolean forThisThread() throws InterruptedException {
        try {
            Path id = Path.of("/proc/thread-self").toRealPath().getFileName();
            Process renice = new ProcessBuilder("renice", "19", "-p", id.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return renice.waitFor() == 0;
        } catch (IOException e) {
            LoggerFactory.getLogger(LowPriority.class).debug("This system cannot lower a thread's priority", e);
            return false;
        }
    }
}
