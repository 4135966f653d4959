package dev.warren.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.internal.system.Jvm;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Takes a service of a running system to an IDE, and back for a debugger. */
record DevelopmentLoop(ScratchProject project) {

    private static final String SERVICE = "payment-service";

    void check() throws Exception {
        Path options = project.folder().resolve(".warren/ide/" + SERVICE + ".args");
        assertThat(project.warren("restart", SERVICE, "--ide")).endsWith("@" + options + "\n");
        assertThat(project.warren("up")).contains("Warren is already running.", "is left to your IDE");
        assertThat(project.attempt("status")).contains("OUTSIDE", "not started");

        Path jar = project.folder().resolve(SERVICE + "/target/" + SERVICE + ".jar");
        Path log = project.folder().resolve("ide.log");
        Process ide = new ProcessBuilder(Jvm.brief("@" + options, "-Xmx128m", "-jar", jar.toString()))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            await().until(() -> Files.readString(log).contains("Consuming from queue " + SERVICE + ".events\n"));
            assertThat(project.warren("demo")).contains("CONFIRMED", "CANCELLED");
            assertThat(project.warren("status")).contains("runs outside the launcher, as process " + ide.pid());
            assertThat(project.attempt("restart", SERVICE)).contains("PORT_IN_USE", "process " + ide.pid());
        } finally {
            ide.destroyForcibly().waitFor();
        }

        var address = Pattern.compile("attach to " + SERVICE + " at 127\\.0\\.0\\.1:(\\d+)")
                .matcher(project.warren("restart", SERVICE, "--debug"));
        assertThat(address.find()).isTrue();
        assertThat(options).doesNotExist();
        byte[] handshake = "JDWP-Handshake".getBytes(StandardCharsets.US_ASCII);
        try (var debugger = new Socket("127.0.0.1", Integer.parseInt(address.group(1)))) {
            debugger.getOutputStream().write(handshake);
            assertThat(debugger.getInputStream().readNBytes(handshake.length)).isEqualTo(handshake);
        }
    }
}
