package dev.warren.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.warren.local.internal.servers.RabbitInstallation;
import dev.warren.local.internal.servers.TestFolders;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.Jvm;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.system.launcher.DatabasePart;
import dev.warren.system.launcher.Home;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A temporary folder that links to the built project, so that a test can run {@code up} with data of its own. */
final class ScratchProject implements BeforeEachCallback, AfterEachCallback {

    private static final List<String> LINKED = Stream.concat(
                    Stream.of("pom.xml", "tools", "deploy"),
                    Service.ALL.stream().map(Service::label))
            .toList();

    /** The services start once and handle a few orders, so C2, early compilation and a CDS archive only cost time. */
    private static final String SHORT_LIVED =
            String.join(" ", Jvm.SHORT_LIVED) + " -XX:CompileThresholdScaling=2 -XX:-AutoCreateSharedArchive";

    private final Path folder = TestFolders.create("project");
    private boolean hasRunCommand;

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        assumeThat(List.of(5672, 15672, 8080, 8081, 8082, 8083, 1025, 8025))
                .as("the usual ports are free")
                .allMatch(Ports::isFree);
        assumeThat(RabbitInstallation.find()).isPresent();
        for (String entry : LINKED) {
            Files.createSymbolicLink(
                    folder.resolve(entry),
                    Path.of("../..", entry).toAbsolutePath().normalize());
        }
        PrivateFile.createFolders(folder.resolve(".warren"));
        Files.createSymbolicLink(
                folder.resolve(".warren/programs"), Files.createDirectories(TestFolders.postgresPrograms()));
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException, InterruptedException {
        if (hasRunCommand) {
            warren("down");
        } else if (Files.exists(folder.resolve(".warren"))) {
            // The test can have started only the database, which needs no further JVM to stop.
            new DatabasePart(new Home(folder), Map.of()).stop();
        }
        Folders.delete(folder);
    }

    Path folder() {
        return folder;
    }

    /** Runs a command that must succeed, and returns its output. */
    String warren(String... arguments) throws IOException, InterruptedException {
        return warren(Map.of(), arguments);
    }

    /** Runs a command that must fail, and returns its output. */
    String attempt(String... arguments) throws IOException, InterruptedException {
        Process process = command(arguments).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isNotZero();
        return output;
    }

    String warren(Map<String, String> environment, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = command(arguments);
        if (arguments[0].equals("up")) {
            builder.environment().put("_JAVA_OPTIONS", SHORT_LIVED);
        }
        builder.environment().putAll(environment);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private ProcessBuilder command(String... arguments) {
        hasRunCommand = true;
        return Script.warren(folder, arguments);
    }
}
