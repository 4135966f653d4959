package dev.warren.system.images;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Follows a Dockerfile's instructions in folders of this machine. An instruction that it cannot follow fails the test. */
record Dockerfile(String text, BuildContext context, Path folder) {

    /** The start script's early compilation only costs time in a program that exits soon. */
    private static final String SHORT_LIVED =
            String.join(" ", Jvm.SHORT_LIVED) + " -XX:CompileThresholdScaling=2 -Xmx256m";

    /** A stage's files, laid out below {@code root}. */
    record Image(Path root, Path workingFolder, Map<String, String> environment, List<String> entryPoint) {

        ProcessBuilder run(Map<String, String> variables, String... arguments) {
            var command = new ArrayList<>(entryPoint);
            command.set(0, root.resolve("usr/local/bin/" + command.getFirst()).toString());
            command.addAll(List.of(arguments));
            var process = new ProcessBuilder(command)
                    .directory(workingFolder.toFile())
                    .redirectErrorStream(true);
            process.environment().put("PATH", System.getProperty("java.home") + "/bin:" + System.getenv("PATH"));
            process.environment().put("_JAVA_OPTIONS", SHORT_LIVED);
            process.environment().putAll(environment);
            process.environment().putAll(variables);
            return process;
        }
    }

    /** Builds one stage. The stages that it copies from must be built. */
    Image build(String stage, String service) throws IOException {
        Path root = folder.resolve(stage + service);
        Path workingFolder = root;
        var environment = new HashMap<String, String>();
        List<String> entryPoint = List.of();
        List<String> instructions = instructions(stage);
        if (!stage.equals("build")) {
            assertThat(instructions).as("the stage %s", stage).contains("USER 10001:10001");
        }
        for (String line : instructions) {
            if (line.contains("${SERVICE}")) {
                assertThat(instructions.subList(0, instructions.indexOf(line))).contains("ARG SERVICE");
            }
            String[] instruction = line.replace("${SERVICE}", service).split(" +", 2);
            String rest = instruction[1];
            switch (instruction[0]) {
                case "WORKDIR" -> workingFolder = Files.createDirectories(root.resolve(rest.substring(1)));
                case "COPY" -> copy(List.of(rest.split(" +")), root, workingFolder);
                case "RUN" -> run(rest, workingFolder);
                case "ENV" -> environment.put(rest.split("=", 2)[0], rest.split("=", 2)[1]);
                case "ENTRYPOINT" ->
                    entryPoint = List.of(rest.replaceAll("[]\\[\" ]", "").split(","));
                default -> assertThat(line).isIn("ARG SERVICE", "USER 10001:10001");
            }
        }
        return new Image(root, workingFolder, environment, entryPoint);
    }

    private List<String> instructions(String stage) {
        return Stream.of(text.replace("\\\n", " ").split("(?m)^FROM "))
                .filter(it -> it.lines().findFirst().orElse("").endsWith(" AS " + stage))
                .findFirst()
                .orElseThrow(() -> new AssertionError("The Dockerfile has no stage " + stage))
                .lines()
                .skip(1)
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    private void copy(List<String> words, Path root, Path workingFolder) throws IOException {
        String destination = words.getLast();
        Path target = destination.startsWith("/")
                ? root.resolve(destination.substring(1))
                : workingFolder.resolve(destination);
        if (words.getFirst().startsWith("--from=")) {
            assertThat(words).hasSize(3);
            Path source = folder.resolve(words.getFirst().substring("--from=".length()) + words.get(1));
            assertThat(source).as("COPY %s", words).exists();
            BuildContext.copyTree(source, target, path -> false);
            return;
        }
        assertThat(words.size() == 2 || destination.endsWith("/"))
                .as("COPY %s: several sources need a destination that ends with a slash", words)
                .isTrue();
        for (String source : words.subList(0, words.size() - 1)) {
            Path file =
                    destination.endsWith("/") ? target.resolve(Path.of(source).getFileName()) : target;
            assertThat(context.copy(source, file))
                    .as("COPY %s: the build context has %s", words, source)
                    .isTrue();
        }
    }

    /** The tests' build has compiled the same sources, so Maven gets its classes and does everything else. */
    private void run(String command, Path workingFolder) throws IOException {
        try (Stream<Path> poms = Files.find(workingFolder, 4, (file, attributes) -> file.endsWith("pom.xml"))) {
            for (Path pom : poms.toList()) {
                Path classes = workingFolder.relativize(pom).resolveSibling("target/classes");
                if (Files.isDirectory(context.checkout().resolve(classes))) {
                    BuildContext.copyTree(
                            context.checkout().resolve(classes), workingFolder.resolve(classes), path -> false);
                }
            }
        }
        var outcome = new Command(
                        List.of("sh", "-c", "cd \"$0\" && " + command, workingFolder.toString()),
                        Map.of("JAVA_HOME", System.getProperty("java.home"), "MAVEN_ARGS", "-Dmaven.main.skip=true"))
                .run();
        assertThat(outcome.exitCode()).as("RUN %s%n%s", command, outcome.tail()).isZero();
    }
}
