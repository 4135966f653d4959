package dev.warren.system.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.Await;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Command.Outcome;
import dev.warren.local.internal.system.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** OpenSSH's server on 127.0.0.1, which serves the files of PostgreSQL's user. */
record SftpServer(Path folder, int port, Process process) implements AutoCloseable {

    /** A session that hangs has logged in, gets keepalives, and never gets an answer. */
    enum Fault {
        HANGS,
        HANGS_ONCE,
        SLOW
    }

    private static final String SESSION = """
            cd "$(dirname "$0")"
            if [ -e HANGS ] || rm HANGS_ONCE 2>/dev/null; then
              cat >/dev/null
            elif [ -e SLOW ]; then
              "$1" | perl -e 'while ($n = sysread STDIN, $_, 32768) { syswrite STDOUT, $_; select $x, $x, $x, $n / 4.5e5 }'
            else
              exec "$1"
            fi
            """;

    private static final String CONFIGURATION = """
            ListenAddress 127.0.0.1:%2$s
            HostKey %1$s/host
            AuthorizedKeysFile %1$s/client.pub
            Subsystem sftp sh %1$s/session %3$s
            PidFile none
            StrictModes no
            PasswordAuthentication no
            PerSourcePenalties no
            ClientAliveInterval 1
            ClientAliveCountMax 1000
            """;

    static SftpServer start(Path programs, Path folder) throws IOException {
        Cluster.giveToOwner(Files.createDirectory(folder));
        for (String key : List.of("host", "client")) {
            List<String> words = List.of(programs + "/ssh-keygen", "-t", "ed25519", "-N", "", "-f", folder + "/" + key);
            Outcome outcome = new Command(Cluster.asOwner(words), Map.of()).run();
            assertThat(outcome.succeeded()).as(outcome.tail()).isTrue();
        }
        int port = Ports.anyFree();
        Cluster.giveToOwner(Files.writeString(folder.resolve("session"), SESSION));
        Path configuration = Cluster.giveToOwner(Files.writeString(
                folder.resolve("configuration"),
                CONFIGURATION.formatted(folder, port, programs.resolveSibling("libexec/sftp-server"))));
        Path log = folder.resolve("log");
        Process process = new ProcessBuilder(
                        Cluster.asOwner(List.of(programs + "/sshd", "-D", "-e", "-f", configuration.toString())))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Await.until(Await.LIMIT, () -> !process.isAlive() || Ports.answers(port));
        assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
        return new SftpServer(folder, port, process);
    }

    /** Returns a destination on this server, with the options that the settings of a live shop give. */
    Destination destination(Map<String, String> more) throws IOException {
        var options = new HashMap<>(more);
        options.put("repo1-type", "sftp");
        options.put("repo1-sftp-host", "127.0.0.1");
        options.put("repo1-sftp-host-port", String.valueOf(port));
        options.put("repo1-sftp-host-user", Files.getOwner(folder).getName());
        options.put("repo1-sftp-host-key-hash-type", "sha256");
        Map<String, String> files = Map.of(
                "repo1-sftp-private-key-file",
                Files.readString(folder.resolve("client")),
                "repo1-sftp-known-host",
                "[127.0.0.1]:%s %s".formatted(port, Files.readString(folder.resolve("host.pub"))));
        return new Destination("sftp://127.0.0.1" + more.get("repo1-path"), options, files);
    }

    /** Affects the sessions that begin from now on. */
    void begin(Fault fault) {
        try {
            Cluster.giveToOwner(Files.createFile(folder.resolve(fault.name())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean has(Fault fault) {
        return Files.exists(folder.resolve(fault.name()));
    }

    /** The sessions that hang continue to do so. */
    void end(Fault fault) throws IOException {
        Files.delete(folder.resolve(fault.name()));
    }

    @Override
    public void close() {
        Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                .toList()
                .forEach(ProcessHandle::destroyForcibly);
    }
}
