package dev.warren.system.backup;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Where the backup finds the parts of a shop.
 *
 * @param configurations a folder that PostgreSQL sees under the same path
 * @param metrics the folder that Prometheus reads through node-exporter
 */
public record Server(Cluster cluster, SavedFolders folders, Path configurations, Path metrics, Watchdog watchdog) {

    /** Blocks until no other container works on the backups, or on the stopped database. */
    FileChannel lock() throws IOException {
        var file =
                FileChannel.open(configurations.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        file.lock();
        return file;
    }
}
