package dev.warren.system.launcher;

import java.io.IOException;
import java.io.Reader;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

/**
 * A Java agent that adds the variables of a file to {@link System#getenv()} before {@code main} runs. A service in an
 * IDE then gets its settings exactly as under the launcher, whatever its framework is. {@link Handover} copies this
 * class alone into a jar, so it may use only the JDK.
 */
public final class EnvironmentAgent {

    private EnvironmentAgent() {}

    /** Java has no API to change the environment, so this changes the map behind the unmodifiable view. */
    @SuppressWarnings("unchecked") // the type of System.getenv()
    public static void premain(String file, Instrumentation jvm) throws IOException, ReflectiveOperationException {
        var settings = new Properties();
        try (Reader text = Files.newBufferedReader(Path.of(file))) {
            settings.load(text);
        }
        var opened = Map.of("java.util", Set.of(EnvironmentAgent.class.getModule()));
        jvm.redefineModule(Map.class.getModule(), Set.of(), Map.of(), opened, Set.of(), Map.of());
        Field wrapped = System.getenv().getClass().getDeclaredField("m");
        wrapped.setAccessible(true);
        var environment = (Map<String, String>) wrapped.get(System.getenv());
        for (String name : settings.stringPropertyNames()) {
            environment.put(name, settings.getProperty(name));
        }
    }
}
