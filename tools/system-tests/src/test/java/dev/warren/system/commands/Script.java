package dev.warren.system.commands;

import dev.warren.fixtures.BuiltJar;
import dev.warren.fixtures.StartupArchive;
import dev.warren.local.internal.system.Jvm;
import java.nio.file.Path;
import java.util.List;

/** What the script {@code warren} starts. */
final class Script {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final BuiltJar TOOLS = new BuiltJar(ROOT, ROOT, "tools/launcher");

    private Script() {}

    /** A command for the project in that folder, which nobody's environment has a say in. */
    static ProcessBuilder warren(Path project, String... arguments) {
        List<String> command = Jvm.brief(
                "-Xmx128m",
                "-Dwarren.home=" + project,
                "-Dwarren.no-aot-cache=true",
                "-Dlogback.configurationFile=launcher-logback.xml");
        // The archive holds the classes of the command that writes it, and up loads the most.
        command.addAll(StartupArchive.flags(TOOLS, "tests", arguments[0].equals("up")));
        command.addAll(List.of("-jar", TOOLS.built().toString()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment()
                .keySet()
                .removeIf(name -> name.startsWith("WARREN_") && !name.equals("WARREN_TEST_ERL_ARGS"));
        return builder;
    }
}
