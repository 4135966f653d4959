package dev.warren.system.launcher;

import dev.warren.fixtures.BuiltJar;
import dev.warren.fixtures.StartupArchive;
import dev.warren.local.internal.system.Jvm;
import java.util.List;

/** The command line for a service that a test runs outside a shop, with the CDS archive that an earlier shop has left. */
public final class BriefService {

    private BriefService() {}

    /** @param arguments their class path must begin with the service's jar */
    public static List<String> java(BuiltJar program, String... arguments) {
        // The archive was written with this size of object headers.
        List<String> command =
                Jvm.brief("-Xmx256m", "--enable-native-access=ALL-UNNAMED", "-XX:+UseCompactObjectHeaders");
        command.addAll(StartupArchive.flags(program, false));
        command.addAll(List.of(arguments));
        return command;
    }
}
