package dev.warren.system.launcher;

import dev.warren.local.errors.LocalException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file lock that keeps other commands from changing the system. The operating system releases it if this process
 * dies.
 */
public final class CommandLock implements AutoCloseable {
    private final FileChannel lock;

    private CommandLock(FileChannel lock) {
        this.lock = lock;
    }

    /** @throws LocalException {@code BUSY} if another command holds the lock */
    public static CommandLock in(Home home) {
        Path file = home.local().resolve("lock");
        try {
            Files.createDirectories(home.local());
            FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (channel.tryLock() == null) {
                channel.close();
                throw new LocalException(
                        "BUSY",
                        "another ./warren up or down is running in " + home.project() + ". Wait for it to finish.");
            }
            return new CommandLock(channel);
        } catch (IOException e) {
            throw new UncheckedIOException(file + " could not be locked", e);
        }
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
