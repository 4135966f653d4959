package dev.warren.system.rig;

import dev.warren.fixtures.BuiltJar;
import dev.warren.fixtures.StartupArchive;
import dev.warren.system.launcher.ProcessLauncher;
import dev.warren.system.topology.DescribedService;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The command of a service.
 *
 * @param with returns the launcher for some extra JVM flags, which a service with a fixed command ignores
 */
public record Program(String service, Function<List<String>, ProcessLauncher> with) {

    /**
     * Copies the jar once, so that a later build does not affect it. It uses a CDS archive on every JDK.
     *
     * @param writesArchive true for at most one instance of the service
     */
    public static Program of(String service, BuiltJar built, boolean writesArchive) {
        Path jar = built.copied();
        return new Program(service, more -> {
            var flags = new ArrayList<>(StartupArchive.flags(built, writesArchive));
            flags.addAll(more);
            return ProcessLauncher.service(jar, flags);
        });
    }

    /** @param copies the folder for copies of jars */
    public static Program of(DescribedService guest, Path copies) {
        String name = guest.participant().name();
        String command = guest.run();
        Path folder = guest.folder();
        if (command != null) {
            return fixed(name, ProcessLauncher.shell(command).in(folder));
        }
        String module = folder.getFileName().toString();
        return of(name, new BuiltJar(folder.resolveSibling(""), copies.resolve(name), module), true);
    }

    public static Program fixed(String service, ProcessLauncher launcher) {
        return new Program(service, _ -> launcher);
    }

    /** Returns the launcher without extra flags. */
    public ProcessLauncher launcher() {
        return with.apply(List.of());
    }
}
