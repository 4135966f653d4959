package dev.warren.notifications.mail;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.warren.fixtures.TestTool;
import dev.warren.local.Await;
import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.internal.system.Certificates;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A Postfix of the test's own on 127.0.0.1, with its own configuration, queue and data: the machine's is left alone. One user may log in.
 */
final class PostfixServer implements AutoCloseable {

    static final String USER = "shop";
    static final String PASSWORD = "correct horse";

    private static final Duration PATIENCE = Await.LIMIT;
    private static final String ACCOUNT = "postfix";

    private final Path folder;
    private final int submission = Ports.anyFree();
    private final int submissions = Ports.anyFree();
    private final int postscreen = Ports.anyFree();

    private PostfixServer(Path folder) {
        this.folder = folder;
    }

    /** Leaves the test out where there is no Postfix, or nobody who may start it. */
    static void assumeItCanRun(Path parent) {
        assumeTrue(TestTool.POSTFIX.find().isPresent(), TestTool.POSTFIX::howToGet);
        assumeTrue(
                Files.isExecutable(Path.of("/usr/sbin/saslpasswd2")),
                "needs saslpasswd2 and Cyrus SASL's PLAIN: apt-get install sasl2-bin libsasl2-modules");
        assumeTrue("root".equals(System.getProperty("user.name")), "needs root: Postfix is started by nobody else");
        assumeTrue(
                Stream.iterate(parent.toAbsolutePath(), it -> it != null, Path::getParent)
                        .allMatch(PostfixServer::isOpenToAll),
                () -> "needs a folder that other users can reach, as Postfix gives up root's rights: " + parent);
    }

    private static boolean isOpenToAll(Path folder) {
        try {
            return Files.getPosixFilePermissions(folder).contains(PosixFilePermission.OTHERS_EXECUTE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param sink port of who gets the mails for {@code example.org} */
    static PostfixServer start(Path folder, Certificates certificates, int sink) throws IOException {
        Folders.delete(folder);
        var server = new PostfixServer(folder.toAbsolutePath());
        server.configure(certificates, sink);
        server.run(List.of(TestTool.POSTFIX.find().orElseThrow().toString(), "-c", server.conf(), "start"), Map.of());
        if (!Await.until(PATIENCE, () -> Ports.answers(server.submission) && Ports.answers(server.submissions))) {
            throw new IllegalStateException("Postfix did not come up: " + server.log());
        }
        return server;
    }

    private void configure(Certificates certificates, int sink) throws IOException {
        for (String part : new String[] {"conf/sasl", "queue", "data"}) {
            Files.createDirectories(folder.resolve(part));
        }
        var certificate = Files.copy(certificates.server(), folder.resolve("conf/server.pem"));
        var values = Map.of(
                "$FOLDER", folder.toString(),
                "$SINK", Integer.toString(sink),
                "$CERTIFICATE", certificate.toString(),
                "$SUBMISSIONS", Integer.toString(submissions),
                "$SUBMISSION ", submission + " ",
                "$POSTSCREEN", Integer.toString(postscreen));
        for (String file : new String[] {"main.cf", "master.cf", "sasl/smtpd.conf"}) {
            try (var template = PostfixServer.class.getResourceAsStream("/postfix/" + file)) {
                String text = new String(template.readAllBytes(), StandardCharsets.UTF_8);
                for (var value : values.entrySet()) {
                    text = text.replace(value.getKey(), value.getValue());
                }
                Files.writeString(folder.resolve("conf").resolve(file), text);
            }
        }
        String users = folder.resolve("data/sasldb2").toString();
        run(
                List.of(
                        "sh",
                        "-c",
                        "printf %s \"$PASSWORD\" | /usr/sbin/saslpasswd2 -c -p -f \"$USERS\" -u mail.example " + USER),
                Map.of("PASSWORD", PASSWORD, "USERS", users));
        var postfix = folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(ACCOUNT);
        Files.setOwner(folder.resolve("data"), postfix);
        Files.setOwner(Path.of(users), postfix);
    }

    private void run(List<String> words, Map<String, String> environment) {
        var outcome = new Command(words, environment).run();
        if (!outcome.succeeded()) {
            throw new IllegalStateException("%s: %s%n%s".formatted(words.getFirst(), outcome.tail(), log()));
        }
    }

    private String conf() {
        return folder.resolve("conf").toString();
    }

    /** Port for STARTTLS. */
    int submission() {
        return submission;
    }

    /** Port for TLS from the first byte on. */
    int submissions() {
        return submissions;
    }

    /** Port for anybody's mail to {@code example.org}, after a test of patience. */
    int postscreen() {
        return postscreen;
    }

    /** Everything it has said of itself. */
    String log() {
        Path log = folder.resolve("log");
        try {
            return Files.exists(log, LinkOption.NOFOLLOW_LINKS) ? Files.readString(log) : "no log";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        String master = Files.readString(folder.resolve("queue/pid/master.pid")).strip();
        RunningProcess.of(Long.parseLong(master)).ifPresent(it -> it.stop(PATIENCE));
    }
}
