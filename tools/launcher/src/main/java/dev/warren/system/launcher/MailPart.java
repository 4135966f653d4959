package dev.warren.system.launcher;

import dev.warren.fixtures.BuiltJar;
import dev.warren.fixtures.MailSink;
import dev.warren.fixtures.StartupArchive;
import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.internal.system.Certificates;
import dev.warren.local.internal.system.Jvm;
import dev.warren.system.launcher.State.Mail;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The mail sink, in a small process of its own. */
public record MailPart(Home home) {
    private static final Duration STOP = Duration.ofSeconds(10);

    public boolean isRunning(Mail mail) {
        return mail.process().isAlive();
    }

    Mail start(ChosenPorts ports, boolean tls) {
        BuiltJar tools = home.tools();
        RunningProcess process = start(
                StartupArchive.flags(tools, "mail-sink", true),
                tools.copied().toString(),
                ports.smtp(),
                ports.mailbox(),
                tls ? Optional.of(home.certificates()) : Optional.empty(),
                home.log("mail-sink"));
        return new Mail(ports.smtp(), (tls ? "https" : "http") + "://127.0.0.1:" + ports.mailbox(), process);
    }

    /**
     * Starts one that outlives this JVM, and returns once both ports answer.
     *
     * @param tls what it shows, if it is to speak TLS
     */
    public static RunningProcess start(
            String classPath, int smtpPort, int httpPort, Optional<Certificates> tls, Path log) {
        return start(List.of(), classPath, smtpPort, httpPort, tls, log);
    }

    private static RunningProcess start(
            List<String> flags, String classPath, int smtpPort, int httpPort, Optional<Certificates> tls, Path log) {
        var arguments = new ArrayList<>(flags);
        arguments.addAll(List.of(
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-Dlogback.configurationFile=launcher-logback.xml",
                "-cp",
                classPath,
                MailSink.class.getName(),
                Integer.toString(smtpPort),
                Integer.toString(httpPort)));
        tls.ifPresent(certificates -> arguments.add(certificates.folder().toString()));
        RunningProcess process = ProcessLauncher.of(Jvm.command(arguments)).detach(log);
        return ProcessLauncher.awaitPorts(
                process, List.of(smtpPort, httpPort), "MAIL_SINK_NOT_STARTED", "mail sink", log);
    }

    /** Whether it ended by itself. */
    public boolean stop(Mail mail) {
        return mail.process().stop(STOP);
    }
}
