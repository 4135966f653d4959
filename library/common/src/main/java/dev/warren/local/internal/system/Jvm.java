package dev.warren.local.internal.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Command lines for another JVM of the JDK that this one runs on. */
public final class Jvm {

    public static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    /**
     * For a JVM that exits before C2 pays off. With C1 alone the code cache is small, and a growing code cache or
     * metaspace would trigger full collections. Verifying its classes would take a tenth of its start.
     */
    public static final List<String> SHORT_LIVED = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:ReservedCodeCacheSize=240m",
            "-XX:MetaspaceSize=128m",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote");

    private Jvm() {}

    /** With these arguments, for the caller to add more. */
    public static List<String> command(List<String> arguments) {
        var command = new ArrayList<>(arguments);
        command.addFirst(JAVA);
        return command;
    }

    /** The same for a program that a test starts and soon ends, in this one's {@link #place}. */
    public static List<String> brief(String... arguments) {
        return command(Stream.of(List.of("-XX:+UseSerialGC"), SHORT_LIVED, hugePages(), place(), List.of(arguments))
                .flatMap(List::stream)
                .toList());
    }

    /** Flags for the language and the time zone of this one; nothing where its own command line says nothing. */
    public static List<String> place() {
        return Stream.of("user.language", "user.country", "user.extensions", "user.timezone")
                .filter(name -> !System.getProperty(name, "").isBlank())
                .map(name -> "-D%s=%s".formatted(name, System.getProperty(name)))
                .toList();
    }

    /** Returns the flag for huge pages where Linux offers them. Elsewhere the JVM would warn of it, or not know it. */
    public static List<String> hugePages() {
        try {
            String modes = Files.readString(Path.of("/sys/kernel/mm/transparent_hugepage/enabled"));
            return modes.contains("[never]") ? List.of() : List.of("-XX:+UseTransparentHugePages");
        } catch (IOException notLinux) {
            return List.of();
        }
    }
}
