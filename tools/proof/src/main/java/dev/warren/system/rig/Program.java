package dev.warren.system.rig;

import dev.warren.local.BuiltJar;
import dev.warren.local.internal.system.Jvm;
import dev.warren.system.launcher.ServicePart;
import dev.warren.system.topology.DescribedService;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * How a service of the rig is started.
 *
 * @param with the process for some flags, which only a JVM of ours takes
 */
record Program(String service, Function<List<String>, ProcessBuilder> with) {

    /** Copied once: what is built meanwhile is for the next rig. */
    static Program of(String service, BuiltJar built, boolean isFirst) {
        Path jar = built.copied();
        return new Program(
                service, flags -> new ProcessBuilder(Jvm.command(ServicePart.arguments(built, jar, isFirst, flags))));
    }

    static Program of(DescribedService guest, Path copies) {
        String name = guest.participant().name();
        String command = guest.run();
        Path folder = guest.folder();
        return command == null
                ? of(
                        name,
                        new BuiltJar(
                                folder.resolveSibling(""),
                                copies.resolve(name),
                                folder.getFileName().toString()),
                        true)
                : new Program(name, flags -> new ProcessBuilder(ServicePart.shell(command)).directory(folder.toFile()));
    }
}
