package dev.warren.system.commands;

import dev.warren.local.Jvm;
import java.nio.file.Path;
import java.util.List;

/** What the script {@code warren} starts. */
final class Script {

    private Script() {}

    /** A command for the project in that folder, which nobody's environment has a say in. */
    static ProcessBuilder warren(Path project, String... arguments) {
        List<String> command = Jvm.brief(
                "-Xmx128m",
                "-Dwarren.home=" + project,
                "-Dlogback.configurationFile=launcher-logback.xml",
                "-jar",
                Path.of("target/proof.jar").toAbsolutePath().toString());
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("WARREN_"));
        return builder;
    }
}
