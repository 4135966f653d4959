package dev.warren.system.launcher;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files with which an IDE runs a service. While they exist, the launcher does not start that service. */
public record Handover(Home home, Service service) {

    /** Returns the one VM option that the IDE needs. */
    public String option() {
        return "@" + optionsFile();
    }

    /**
     * Returns the options in that file as a JSON array. VS Code copies its {@code vmArgs} into an argument file, and
     * those cannot be nested. The options name the files that hold passwords, and contain none themselves.
     */
    public String vmArgs() {
        try {
            // Each line is quoted and escaped like a JSON string.
            return "[" + String.join(", ", Files.readAllLines(optionsFile())) + "]";
        } catch (IOException e) {
            throw new UncheckedIOException(optionsFile() + " could not be read", e);
        }
    }

    boolean exists() {
        return Files.exists(optionsFile());
    }

    /** Returns whether the variables differ from those that were written before. */
    boolean write(Map<String, String> environment, List<String> jvmOptions) {
        try {
            String settings = asProperties(environment);
            boolean hasChanged = exists() && !Files.readString(settingsFile()).equals(settings);
            PrivateFile.write(settingsFile(), settings);
            String agent = "-javaagent:" + agentJar() + "=" + settingsFile();
            PrivateFile.write(
                    optionsFile(),
                    Stream.concat(Stream.of(agent), jvmOptions.stream())
                            .map(it -> '"' + it.replace("\\", "\\\\").replace("\"", "\\\"") + "\"\n")
                            .collect(Collectors.joining()));
            return hasChanged;
        } catch (IOException e) {
            throw new UncheckedIOException("The files in " + home.ide() + " could not be written", e);
        }
    }

    /** Without the comment that has the time, so that equal settings give equal text. */
    private static String asProperties(Map<String, String> environment) throws IOException {
        var properties = new Properties();
        properties.putAll(environment);
        var text = new StringWriter();
        properties.store(text, null);
        return text.toString().replaceFirst("#.*\\R", "");
    }

    private Path agentJar() throws IOException {
        Path jar = home.ide().resolve("agent.jar");
        if (!Files.exists(jar)) {
            var manifest = new Manifest();
            manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
            manifest.getMainAttributes().putValue("Premain-Class", EnvironmentAgent.class.getName());
            String entry = EnvironmentAgent.class.getName().replace('.', '/') + ".class";
            try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                    InputStream agent =
                            Objects.requireNonNull(EnvironmentAgent.class.getResourceAsStream("/" + entry))) {
                out.putNextEntry(new JarEntry(entry));
                agent.transferTo(out);
            }
        }
        return jar;
    }

    /** Describes the process that listens on the service's port, or returns empty if there is none. */
    public Optional<String> process(ChosenPorts ports) {
        return Ports.isFree(ports.of(service))
                ? Optional.empty()
                : Optional.of(
                        PortHolder.of(ports.of(service)).map(PortHolder::name).orElse("a process of another user"));
    }

    /** @throws LocalException {@code PORT_IN_USE} if the service still runs in the IDE */
    public void requireStopped(ChosenPorts ports) {
        Optional<String> process = exists() ? process(ports) : Optional.empty();
        if (process.isPresent()) {
            throw new LocalException(
                    "PORT_IN_USE",
                    "%s still runs outside the launcher: %s listens on port %s. Stop it, and run this command again."
                            .formatted(service.label(), process.get(), ports.of(service)));
        }
    }

    public void delete() {
        Folders.delete(optionsFile());
        Folders.delete(settingsFile());
    }

    private Path optionsFile() {
        return home.ide().resolve(service.label() + ".args");
    }

    private Path settingsFile() {
        return home.ide().resolve(service.label() + ".properties");
    }
}
