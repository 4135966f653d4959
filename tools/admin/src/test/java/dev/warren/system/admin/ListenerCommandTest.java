package dev.warren.system.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListenerCommandTest {

    @Test
    void a_listener_is_shown_the_servers_key_only_where_there_is_none_for_clients(@TempDir Path folder)
            throws IOException {
        var certificates = new Certificates(folder);
        assertThat(ListenerCommand.tlsExports(certificates)).contains("server.pem'", "Do not share it");

        Files.createFile(folder.resolve("client.pem"));
        assertThat(ListenerCommand.tlsExports(certificates))
                .contains("authority.pem'")
                .endsWith("client.pem'");
    }
}
