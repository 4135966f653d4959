package dev.warren.system.production;

import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** The volume of generated passwords, which only one-off containers mount: a folder per user and a file per variable. */
record Passwords(Path folder) {

    static final String SIGNING_SECRET = "setup/EDGE_SECURITY_SECRET";

    String signingSecret(SettingsFile settings) {
        return settings.find("EDGE_SECURITY_SECRET").orElseGet(() -> get(SIGNING_SECRET));
    }

    /** Without this, a later change of the settings would make the old tokens valid again. */
    void deleteSigningSecretIfReplaced(SettingsFile settings) {
        if (settings.has("EDGE_SECURITY_SECRET") || settings.has("EDGE_SECURITY_JWKS_URL")) {
            Folders.delete(folder.resolve(SIGNING_SECRET));
        }
    }

    /** Generates the password at its first use. */
    String get(String path) {
        try {
            if (!Files.exists(folder.resolve(path))) {
                put(path, Secrets.newPassword() + Secrets.newPassword());
            }
            return Files.readString(folder.resolve(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void put(String path, String password) throws IOException {
        Path file = folder.resolve(path);
        Path draft = Files.createDirectories(file.resolveSibling("")).resolve(".draft");
        Files.deleteIfExists(draft);
        Files.writeString(draft, password, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
