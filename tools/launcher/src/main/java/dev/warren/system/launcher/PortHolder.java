package dev.warren.system.launcher;

import dev.warren.fixtures.DockerCommand;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Docker;
import dev.warren.local.internal.system.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The owner of a local TCP port, as far as this user may see it.
 *
 * @param name the process with its id and command, or the container with its image
 * @param howToStop an instruction for the user
 */
record PortHolder(String name, String howToStop) {
    private static final String LISTENING = "0A";
    private static final int SHOWN = 80;

    /** Ports of containers are held by one of these, if by any process. */
    private static final Pattern DOCKERS = Pattern.compile("docker|rootlesskit");

    /**
     * Refuses a port that is taken.
     *
     * @throws LocalException {@code PORT_IN_USE} that names the port, its holder if known, and what next
     */
    static void requireFree(int port, String purpose) {
        requireFree(Map.of(port, purpose));
    }

    /** The same for several ports, with a line for each that is taken. */
    static void requireFree(Map<Integer, String> purposes) {
        requireFree(purposes, ports -> "");
    }

    /** @param alternative returns the end of the message for the taken ports */
    static void requireFree(Map<Integer, String> purposes, Function<Set<Integer>, String> alternative) {
        var inUse = new TreeMap<>(purposes);
        inUse.keySet().removeIf(Ports::isFree);
        String taken = inUse.entrySet().stream()
                .map(it -> taken(it.getKey(), it.getValue(), of(it.getKey())))
                .collect(Collectors.joining(",\n  "));
        if (!taken.isEmpty()) {
            throw new LocalException(
                    "PORT_IN_USE", taken + ", then run ./warren up again." + alternative.apply(inUse.keySet()));
        }
    }

    static String taken(int port, String purpose, Optional<PortHolder> holder) {
        return "port " + port + " for " + purpose + " is in use by "
                + holder.map(it -> it.name + ": " + it.howToStop)
                        .orElse("a process that is not visible to this user: find it with 'sudo lsof -i :" + port
                                + "' and stop it");
    }

    static Optional<PortHolder> of(int port) {
        Optional<Long> pid = Files.isDirectory(Path.of("/proc/net")) ? fromProc(port) : fromLsof(port);
        Optional<PortHolder> process = pid.flatMap(ProcessHandle::of)
                .map(it -> process(it.pid(), it.info().commandLine().orElse("unknown")));
        return process.filter(it -> !DOCKERS.matcher(it.name).find())
                .or(() -> containerOn(port))
                .or(() -> process);
    }

    /** Shortens the command to one line. It keeps the end too, which names the jar and its folder. */
    static PortHolder process(long pid, String commandLine) {
        String command = commandLine.replaceAll("\\s+", " ").strip();
        String shortened = command.length() <= SHOWN
                ? command
                : command.substring(0, SHOWN / 2) + "…" + command.substring(command.length() - SHOWN / 2);
        return new PortHolder("process " + pid + " (" + shortened + ")", "stop that process");
    }

    private static Optional<PortHolder> containerOn(int port) {
        if (Docker.hindrance().isPresent()) {
            return Optional.empty();
        }
        return DockerCommand.ON_PATH
                .run("ps", "--filter", "publish=" + port, "--format", "{{.Names}} {{.Image}}")
                .lines()
                .stream()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2)
                .map(words -> container(words[0], words[1]))
                .findFirst();
    }

    static PortHolder container(String name, String image) {
        return new PortHolder("container " + name + " (" + image + ")", "docker stop " + name);
    }

    private static Optional<Long> fromProc(int port) {
        return Stream.of("/proc/net/tcp", "/proc/net/tcp6")
                .flatMap(table -> lines(Path.of(table)))
                .map(line -> line.strip().split("\\s+"))
                .filter(fields -> fields.length > 9 && fields[3].equals(LISTENING))
                .filter(fields -> Integer.parseInt(fields[1].substring(fields[1].indexOf(':') + 1), 16) == port)
                .map(fields -> "socket:[" + fields[9] + "]")
                .flatMap(PortHolder::owners)
                .findFirst();
    }

    private static Stream<Long> owners(String socket) {
        return ProcessHandle.allProcesses().map(ProcessHandle::pid).filter(pid -> {
            try (Stream<Path> descriptors = Files.list(Path.of("/proc/" + pid + "/fd"))) {
                return descriptors.anyMatch(descriptor -> leadsTo(descriptor, socket));
            } catch (IOException e) {
                return false;
            }
        });
    }

    private static boolean leadsTo(Path descriptor, String socket) {
        try {
            return Files.readSymbolicLink(descriptor).toString().equals(socket);
        } catch (IOException e) {
            return false;
        }
    }

    private static Stream<String> lines(Path table) {
        try {
            return Files.readAllLines(table).stream().skip(1);
        } catch (IOException e) {
            return Stream.empty();
        }
    }

    private static Optional<Long> fromLsof(int port) {
        try {
            return Command.of("lsof", "-nP", "-t", "-iTCP:" + port, "-sTCP:LISTEN").run().lines().stream()
                    .findFirst()
                    .map(Long::valueOf);
        } catch (LocalException notInstalled) {
            return Optional.empty();
        }
    }
}
