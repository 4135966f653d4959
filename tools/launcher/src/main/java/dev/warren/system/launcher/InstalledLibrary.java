package dev.warren.system.launcher;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** This checkout's version of the library in the local Maven repository. */
record InstalledLibrary(Home home, Map<String, String> environment) {

    private static final Pattern VERSION = Pattern.compile("<version>\\s*([^<\\s]+)");
    private static final Pattern AS_OPTION = Pattern.compile("-Dmaven\\.repo\\.local=(\\S+)");
    private static final Pattern IN_SETTINGS = Pattern.compile("<localRepository>\\s*([^<]+?)\\s*<");

    boolean isUsedBy(Path folder) {
        return Stream.of("pom.xml", "build.gradle", "build.gradle.kts")
                .map(it -> read(folder.resolve(it)))
                .anyMatch(it -> it.contains("dev.warren") && it.contains(version()));
    }

    boolean exists() {
        return jars().findAny().isPresent();
    }

    /** Each jar has the time of its build, and an installation rebuilds every module whose sources have changed. */
    boolean isOlderThanCheckout() {
        long installed = jars().mapToLong(File::lastModified).max().orElse(0);
        return Stream.of("library", "service-support", "events-schema")
                .flatMap(it -> sourcesIn(home.project().resolve(it).toFile()))
                .anyMatch(it -> it.lastModified() > installed);
    }

    Path repository() {
        String user = System.getProperty("user.home");
        String options = environment.getOrDefault("MAVEN_ARGS", "") + " " + environment.getOrDefault("MAVEN_OPTS", "");
        return first(AS_OPTION, options)
                .or(() -> first(IN_SETTINGS, read(Path.of(user, ".m2", "settings.xml"))))
                .map(it -> Path.of(it.replace("${user.home}", user)))
                .orElse(Path.of(user, ".m2", "repository"));
    }

    private Stream<File> jars() {
        String version = version();
        return children(repository().resolve("dev/warren").toFile())
                .flatMap(artifact -> children(new File(artifact, version)))
                .filter(it -> it.getName().endsWith(".jar"));
    }

    private static Stream<File> sourcesIn(File folder) {
        return children(folder)
                .filter(it -> !it.getName().matches("target|test|released|\\..*"))
                .flatMap(it -> it.isDirectory() ? sourcesIn(it) : Stream.of(it))
                .filter(it -> it.getPath().contains("/src/main/"));
    }

    private static Stream<File> children(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }

    private String version() {
        return first(VERSION, read(home.project().resolve("pom.xml"))).orElseThrow();
    }

    private static Optional<String> first(Pattern pattern, String text) {
        Matcher found = pattern.matcher(text);
        return found.find() ? Optional.of(found.group(1)) : Optional.empty();
    }

    /** Returns the text without XML comments, or nothing if there is no such file. */
    private static String read(Path file) {
        try {
            return Files.exists(file)
                    ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8).replaceAll("(?s)<!--.*?-->", "")
                    : "";
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be read", e);
        }
    }
}
