package dev.warren.system.production;

import dev.warren.system.backup.Destination;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings {@code SHOP_BACKUP_*}. They name no file, so these lines are all that a restore needs. */
final class BackupSettings {

    static final String PREFIX = "SHOP_BACKUP_";

    private static final String TO = "SHOP_BACKUP_TO";
    private static final String PASSPHRASE = "SHOP_BACKUP_PASSPHRASE";
    private static final String KEPT_ELSEWHERE = "SHOP_BACKUP_KEPT_ELSEWHERE";
    private static final String DAYS = "SHOP_BACKUP_DAYS";
    private static final String SFTP_KEY = "SHOP_BACKUP_SFTP_KEY";
    private static final String SFTP_HOST_KEYS = "SHOP_BACKUP_SFTP_HOST_KEYS";
    private static final String S3_ENDPOINT = "SHOP_BACKUP_S3_ENDPOINT";
    private static final String S3_REGION = "SHOP_BACKUP_S3_REGION";
    private static final String S3_KEY = "SHOP_BACKUP_S3_KEY";
    private static final String S3_SECRET = "SHOP_BACKUP_S3_SECRET";

    static final Set<String> NAMES = Set.of(
            TO, PASSPHRASE, KEPT_ELSEWHERE, DAYS, SFTP_KEY, SFTP_HOST_KEYS, S3_ENDPOINT, S3_REGION, S3_KEY, S3_SECRET);

    private static final String HOST =
            "(?<host>(?!localhost[:/]|localhost$|127\\.)[A-Za-z0-9._-]+)(?::(?<port>[1-9][0-9]{0,4}))?";
    private static final String FOLDER = "(?<folder>(?:/[A-Za-z0-9_-][A-Za-z0-9._-]*)+)/?";
    private static final Pattern SFTP = Pattern.compile("sftp://(?<user>[A-Za-z0-9._-]+)@" + HOST + FOLDER);
    private static final Pattern S3 = Pattern.compile("s3://(?<bucket>[A-Za-z0-9._-]+)" + FOLDER);
    private static final Pattern ENDPOINT = Pattern.compile("(?:https://)?" + HOST + "/?");
    private static final int SHORTEST_PASSPHRASE = 20;

    private final SettingsFile settings;
    private final List<String> problems = new ArrayList<>();
    private final Map<String, String> options = new HashMap<>();
    private final Map<String, String> files = new HashMap<>();

    BackupSettings(SettingsFile settings) {
        this.settings = settings;
        String to = settings.get(TO);
        Matcher sftp = SFTP.matcher(to);
        Matcher s3 = S3.matcher(to);
        if (sftp.matches()) {
            readSftp(sftp);
        } else if (s3.matches()) {
            readS3(s3);
        } else if (!to.equals("none")) {
            // The value is not shown, because a URL may have a password.
            problems.add(TO + (to.isEmpty() ? " is not set" : " is not a destination")
                    + ". Set it to sftp://USER@HOST/FOLDER or s3://BUCKET/FOLDER, on another machine, or to none if"
                    + " losing this server may lose the shop.");
        }
    }

    /** Returns what keeps a shop from starting. */
    List<String> problems() {
        var all = new ArrayList<>(problems);
        if (!options.isEmpty() && !settings.get(KEPT_ELSEWHERE).equals("true")) {
            all.add(("%s is not true. Copy all %s* lines to a safe place off this server, because no backup opens"
                            + " without them. Then set it to true.")
                    .formatted(KEPT_ELSEWHERE, PREFIX));
        }
        return all;
    }

    /**
     * Returns empty if the operator has chosen to have none.
     *
     * @throws dev.warren.local.errors.LocalException {@code SETTINGS_INVALID}
     */
    Optional<Destination> destination() {
        SettingsFile.refuseIfAny(problems);
        return options.isEmpty() ? Optional.empty() : Optional.of(new Destination(settings.get(TO), options, files));
    }

    private void readSftp(Matcher address) {
        readRepository("sftp", address);
        options.put("repo1-sftp-host", address.group("host"));
        options.put("repo1-sftp-host-port", Objects.requireNonNullElse(address.group("port"), "22"));
        options.put("repo1-sftp-host-user", address.group("user"));
        options.put("repo1-sftp-host-key-hash-type", "sha256");
        files.put("repo1-sftp-private-key-file", decoded(SFTP_KEY, "PRIVATE KEY-----", "base64 -w0 KEY-FILE"));
        String scan = "ssh-keyscan -p %s %s | base64 -w0"
                .formatted(options.get("repo1-sftp-host-port"), address.group("host"));
        files.put("repo1-sftp-known-host", decoded(SFTP_HOST_KEYS, " AAAA", scan));
    }

    private void readS3(Matcher address) {
        readRepository("s3", address);
        Matcher endpoint = ENDPOINT.matcher(settings.get(S3_ENDPOINT));
        if (endpoint.matches()) {
            options.put("repo1-s3-endpoint", endpoint.group("host"));
            options.put("repo1-storage-port", Objects.requireNonNullElse(endpoint.group("port"), "443"));
        } else {
            problems.add("%s must be the storage's HTTPS address without a bucket, such as %s, but was: %s"
                    .formatted(S3_ENDPOINT, "https://s3.eu-central-1.amazonaws.com", settings.get(S3_ENDPOINT)));
        }
        options.put("repo1-s3-bucket", address.group("bucket"));
        // Unlike a host name for each bucket, this needs no wildcard certificate, and allows dots in the bucket's name.
        options.put("repo1-s3-uri-style", "path");
        options.put("repo1-s3-region", required(S3_REGION, "the bucket's region, such as eu-central-1"));
        options.put("repo1-s3-key", required(S3_KEY, "the ID of the access key"));
        options.put("repo1-s3-key-secret", required(S3_SECRET, "the secret of the access key"));
    }

    private void readRepository(String type, Matcher address) {
        options.put("repo1-type", type);
        options.put("repo1-path", address.group("folder"));
        options.put("repo1-cipher-pass", settings.get(PASSPHRASE));
        if (settings.get(PASSPHRASE).length() < SHORTEST_PASSPHRASE) {
            problems.add("%s must have at least %s characters. For a new shop, use the output of: openssl rand -hex 24"
                    .formatted(PASSPHRASE, SHORTEST_PASSPHRASE));
        }
        String days = settings.find(DAYS).orElse("7");
        options.put("repo1-retention-full", days);
        if (!days.matches("[1-9][0-9]{0,2}")) {
            problems.add("%s must be a number from 1 to 999, but was: %s".formatted(DAYS, days));
        }
    }

    private String required(String name, String what) {
        if (!settings.has(name)) {
            problems.add("%s is not set. Set it to %s.".formatted(name, what));
        }
        return settings.get(name);
    }

    private String decoded(String name, String expected, String command) {
        String text;
        try {
            text = new String(Base64.getDecoder().decode(settings.get(name)), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notBase64) {
            text = "";
        }
        if (!text.contains(expected)) {
            problems.add("%s must be the output of: %s".formatted(name, command));
        }
        return text;
    }
}
