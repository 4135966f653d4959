package dev.warren.system.backup;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Command.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Copies of the operator's folder and of the passwords, in the database {@code postgres}, which only the superuser can
 * open. They thereby reach the destination with the log, and a restore finds them as they were at its moment.
 */
public record SavedFolders(Path production, Path secrets) {

    private static final String GENERATED = "generated";

    /** Stores each folder that has changed. */
    void save(Cluster cluster) throws IOException {
        cluster.sql(
                "create table if not exists warren_folders (name text primary key, version uuid not null, tar oid not null)");
        save(cluster, "production", production);
        save(cluster, "secrets", secrets);
    }

    private static void save(Cluster cluster, String name, Path folder) throws IOException {
        String version = version(folder);
        String row = "from warren_folders where name = '%s'".formatted(name);
        if (cluster.sql("select version " + row).equals(version)) {
            return;
        }
        Path archive = Files.createTempFile("warren-", ".tar.gz");
        try {
            tar("-czf", archive.toString(), "-C", folder.toString(), "--exclude=./" + GENERATED, ".");
            cluster.sql(
                    "begin",
                    "lock warren_folders",
                    "select lo_unlink(tar) " + row,
                    "delete " + row,
                    "\\lo_import " + archive,
                    // A command given with -c cannot read psql's variable LASTOID.
                    ("insert into warren_folders select '%s', '%s', oid from pg_largeobject_metadata"
                                    + " where xmin = pg_current_xact_id()::xid")
                            .formatted(name, version),
                    "commit");
        } finally {
            Files.delete(archive);
        }
    }

    private static String version(Path folder) throws IOException {
        var listing = new StringBuilder();
        try (Stream<Path> inside = Files.walk(folder)) {
            for (Path path : inside.filter(it -> !it.startsWith(folder.resolve(GENERATED)))
                    .sorted()
                    .toList()) {
                var file = Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                listing.append("%s %s %s %s\n"
                        .formatted(path, file.size(), file.lastModifiedTime(), new TreeSet<>(file.permissions())));
            }
        }
        return UUID.nameUUIDFromBytes(listing.toString().getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Unpacks the stored copies into the two folders. */
    void unpack(Cluster cluster) throws IOException {
        unpack(cluster, "production", production);
        unpack(cluster, "secrets", secrets);
    }

    private static void unpack(Cluster cluster, String name, Path folder) throws IOException {
        Path archive = Files.createTempFile("warren-", ".tar.gz");
        try {
            String object = cluster.sql("select tar from warren_folders where name = '%s'".formatted(name));
            cluster.sql("\\lo_export %s %s".formatted(object, archive));
            tar(
                    "-xzpf",
                    archive.toString(),
                    "-C",
                    Files.createDirectories(folder).toString());
        } finally {
            Files.delete(archive);
        }
    }

    private static void tar(String... arguments) {
        Outcome outcome = Command.of("tar", arguments).run();
        if (!outcome.succeeded()) {
            throw new LocalException("BACKUP_FAILED", "the settings could not be copied: " + outcome.tail());
        }
    }
}
