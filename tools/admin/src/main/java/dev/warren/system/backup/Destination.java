package dev.warren.system.backup;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The place that keeps the backups, as pgBackRest needs it described.
 *
 * @param address the place as the operator wrote it, without a secret
 * @param options pgBackRest's options
 * @param files the contents of the files that further options name, by the option
 */
public record Destination(String address, Map<String, String> options, Map<String, String> files) {

    /** Returns a name that changes with every setting. */
    String id() {
        String all = new TreeMap<>(options) + "\n" + new TreeMap<>(files);
        return UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Returns the text of pgBackRest's configuration file, which lies in the given folder with the other files. */
    String configuration(Path folder) {
        var all = new TreeMap<String, String>();
        all.put("repo1-cipher-type", "aes-256-cbc");
        all.put("repo1-bundle", "y");
        all.put("repo1-retention-full-type", "time");
        all.put("compress-type", "zst");
        all.put("start-fast", "y");
        // An outage of the destination must not fill the disk. The dropped log is replaced by a full backup.
        all.put("archive-push-queue-max", "4GiB");
        all.put("lock-path", folder.resolveSibling("locks").toString());
        all.put("spool-path", folder.resolve("spool").toString());
        all.put("log-level-file", "off");
        all.put("log-level-console", "off");
        all.put("log-level-stderr", "warn");
        all.putAll(options);
        files.keySet().forEach(option -> all.put(option, folder.resolve(option).toString()));
        String lines = all.entrySet().stream()
                .map(it -> it.getKey() + "=" + it.getValue() + "\n")
                .collect(Collectors.joining());
        // A day has 2,880 files of log, so a restore fetches them ahead and over few connections.
        return "[global]\n" + lines + """

                [global:archive-get]
                archive-async=y
                archive-get-queue-max=512MiB
                process-max=2

                [global:restore]
                process-max=2
                """;
    }

    @Override
    public String toString() {
        return address;
    }
}
