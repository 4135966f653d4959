package dev.warren.system.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.system.backup.Destination;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupSettingsTest {

    private static final String KEY = "-----BEGIN OPENSSH PRIVATE KEY-----\n";
    private static final String COMPLETE = """
            SHOP_BACKUP_TO=sftp://backup@other.example.com:23/home/warren/
            SHOP_BACKUP_PASSPHRASE=a passphrase that is # long
            SHOP_BACKUP_SFTP_KEY=%s
            SHOP_BACKUP_SFTP_HOST_KEYS=%s
            SHOP_BACKUP_S3_ENDPOINT=https://storage.example.com:9000/
            SHOP_BACKUP_S3_REGION=north
            SHOP_BACKUP_S3_KEY=id
            SHOP_BACKUP_S3_SECRET=secret
            SHOP_BACKUP_KEPT_ELSEWHERE=true
            """.formatted(encoded(KEY), encoded("other.example.com ssh-ed25519 AAAAC3"));

    @TempDir
    private Path folder;

    @Test
    void an_sftp_address_becomes_pgbackrests_options() throws IOException {
        Destination destination = with("").destination().orElseThrow();

        assertThat(destination.options())
                .containsEntry("repo1-sftp-host", "other.example.com")
                .containsEntry("repo1-sftp-host-port", "23")
                .containsEntry("repo1-sftp-host-user", "backup")
                .containsEntry("repo1-path", "/home/warren")
                .containsEntry("repo1-cipher-pass", "a passphrase that is # long");
        assertThat(destination.files()).containsEntry("repo1-sftp-private-key-file", KEY);
    }

    @Test
    void an_s3_address_becomes_pgbackrests_options() throws IOException {
        assertThat(with("SHOP_BACKUP_TO=s3://my.bucket/a/b")
                        .destination()
                        .orElseThrow()
                        .options())
                .containsEntry("repo1-s3-bucket", "my.bucket")
                .containsEntry("repo1-path", "/a/b")
                .containsEntry("repo1-s3-endpoint", "storage.example.com")
                .containsEntry("repo1-storage-port", "9000");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SHOP_BACKUP_TO=/mnt/backups                     | SHOP_BACKUP_TO is not a destination
            SHOP_BACKUP_TO=sftp://me@localhost/backups      | on another machine
            SHOP_BACKUP_TO=sftp://me:hunter2@other/backups  | SHOP_BACKUP_TO is not a destination
            SHOP_BACKUP_TO=s3://bucket                      | s3://BUCKET/FOLDER
            SHOP_BACKUP_PASSPHRASE=hunter2                  | at least 20 characters
            SHOP_BACKUP_SFTP_KEY=/home/me/.ssh/hunter2      | base64 -w0 KEY-FILE
            SHOP_BACKUP_SFTP_HOST_KEYS=                     | ssh-keyscan -p 23 other.example.com
            SHOP_BACKUP_DAYS=7d                             | from 1 to 999, but was: 7d
            SHOP_BACKUP_KEPT_ELSEWHERE=                     | off this server
            """)
    void a_wrong_line_is_refused_with_its_remedy_and_without_a_secret(String line, String remedy) throws IOException {
        assertThat(with(line).problems())
                .singleElement()
                .asString()
                .contains(remedy)
                .doesNotContain("hunter2");
    }

    @Test
    void a_restore_keeps_the_destination_that_it_was_given_and_the_other_settings_of_the_backup() throws IOException {
        Path restored = Files.writeString(
                folder.resolve("restored"), "# Ours\nSHOP_DOMAIN=a.b\nSHOP_BACKUP_TO=none\nSHOP_BACKUP_DAYS=90");
        Path given = Files.writeString(folder.resolve("given"), "SHOP_DOMAIN=other\nSHOP_BACKUP_TO=s3://new/a");

        Backups.keepNewerSettings(restored, SettingsFile.read(given));

        assertThat(restored).hasContent("# Ours\nSHOP_DOMAIN=a.b\nSHOP_BACKUP_DAYS=90\nSHOP_BACKUP_TO=s3://new/a");
    }

    @Test
    void a_restore_keeps_the_settings_that_the_upgrade_has_asked_for() throws IOException {
        String asked = "ORDERS_BACKEND_ONLY=false\norder-service.ORDERS_CHARGES_HAVE_RATES=true";
        Path restored = Files.writeString(folder.resolve("restored"), "SHOP_DOMAIN=a.b");

        Backups.keepNewerSettings(restored, SettingsFile.read(Files.writeString(folder.resolve("given"), asked)));

        assertThat(restored).hasContent("SHOP_DOMAIN=a.b\n" + asked);
    }

    @Test
    void the_time_of_a_restore_has_a_zone_and_is_past() {
        Instant now = Instant.parse("2027-01-05T15:00:00Z");

        assertThat(Backups.time("2027-01-05T15:30+01:00", now)).isEqualTo("2027-01-05T14:30:00Z");
        assertThatThrownBy(() -> Backups.time("2027-01-05T14:30", now)).hasMessageContaining("with its zone");
        assertThatThrownBy(() -> Backups.time("2027-01-05T15:30Z", now)).hasMessageContaining("in the future");
    }

    private BackupSettings with(String line) throws IOException {
        String others = COMPLETE.replaceFirst("(?m)^" + line.replaceFirst("=.*", "") + "=.*\n", "");
        return new BackupSettings(SettingsFile.read(Files.writeString(folder.resolve("settings"), others + line)));
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
