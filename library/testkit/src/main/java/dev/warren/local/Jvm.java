package dev.warren.local;

import static org.apiguardian.api.API.Status.INTERNAL;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Command lines for another JVM of the JDK that this one runs on. */
@API(status = INTERNAL)
public final class Jvm {

    public static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    /** It ends before it pays to compile in full. */
    private static final List<String> BRIEF = List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    private Jvm() {}

    /** With these arguments, for the caller to add more. */
    public static List<String> command(List<String> arguments) {
        var command = new ArrayList<>(arguments);
        command.addFirst(JAVA);
        return command;
    }

    /** The same for a program that a test starts and soon ends, in this one's {@link #place}. */
    public static List<String> brief(String... arguments) {
        return command(Stream.of(BRIEF, place(), List.of(arguments))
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
}
