package dev.warren.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.fixtures.BuiltJar;
import dev.warren.system.launcher.BriefService;
import java.nio.file.Files;
import java.nio.file.Path;

/** Takes a service of a running system to an IDE. {@link UpAndDownIT} takes one back for a debugger. */
record DevelopmentLoop(ScratchProject project) {

    private static final String SERVICE = "payment-service";

    void check() throws Exception {
        Path options = project.folder().resolve(".warren/ide/" + SERVICE + ".args");
        assertThat(project.warren("restart", SERVICE, "--ide")).endsWith("@" + options + "\n");
        assertThat(project.warren("up")).contains("Warren is already running.", "is left to your IDE");
        assertThat(project.attempt("status")).contains("OUTSIDE", "not started");

        var program = new BuiltJar(project.folder(), project.folder(), SERVICE);
        Path log = project.folder().resolve("ide.log");
        Process ide = new ProcessBuilder(BriefService.java(
                        program,
                        "@" + options,
                        "-Xmx128m",
                        "-jar",
                        program.built().toString()))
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
    }
}
