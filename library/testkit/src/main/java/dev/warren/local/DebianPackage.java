package dev.warren.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Installs Debian's packages as sets of files only: no service of them runs or is enabled afterwards. */
final class DebianPackage {
    private static final Path APT_GET = Path.of("/usr/bin/apt-get");
    private static final Path ENABLED_UNITS = Path.of("/etc/systemd/system");

    private DebianPackage() {}

    /** Returns why it could not be installed. */
    static Optional<String> installBroker(Consumer<String> progress) {
        return whyNotAllowed().or(() -> {
            progress.accept("apt-get install rabbitmq-server …");
            return install(List.of("rabbitmq-server"), line -> {});
        });
    }

    static Optional<String> whyNotAllowed() {
        if (!Files.isExecutable(APT_GET)) {
            return Optional.of("this machine has no apt-get to install it");
        }
        if (!"root".equals(System.getProperty("user.name"))) {
            return Optional.of(
                    "only root may install packages, but the current user is " + System.getProperty("user.name"));
        }
        return Optional.empty();
    }

    /** @return why they could not be installed */
    static Optional<String> install(List<String> packages, Consumer<String> progress) {
        if (whyNotAllowed().isPresent()) {
            return whyNotAllowed();
        }
        Set<Long> portMappers = portMappers();
        Set<String> units = enabledUnits();
        ForbiddenServiceStarts forbidden = ForbiddenServiceStarts.forNow();
        try {
            Command.Outcome outcome = aptInstall(packages, progress);
            if (!outcome.succeeded()) {
                progress.accept("refreshing the package lists");
                aptGet(List.of("update"), progress);
                outcome = aptInstall(packages, progress);
            }
            return outcome.succeeded()
                    ? Optional.empty()
                    : Optional.of("apt-get install " + String.join(" ", packages) + " failed with exit code "
                            + outcome.exitCode() + ": " + outcome.lines().getLast());
        } finally {
            forbidden.restore();
            disable(without(units, enabledUnits()));
            without(portMappers, portMappers())
                    .forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroy));
        }
    }

    /** Never in exchange for another package, such as somebody's mail server. */
    private static Command.Outcome aptInstall(List<String> packages, Consumer<String> progress) {
        List<String> words = new ArrayList<>(List.of("install", "-y", "--no-install-recommends", "--no-remove"));
        words.addAll(packages);
        return aptGet(words, progress);
    }

    private static Command.Outcome aptGet(List<String> words, Consumer<String> progress) {
        List<String> command = new ArrayList<>(
                List.of(APT_GET.toString(), "-q", "-o", "Dpkg::Use-Pty=0", "-o", "DPkg::Lock::Timeout=120"));
        command.addAll(words);
        return new Command(command, Map.of("DEBIAN_FRONTEND", "noninteractive", "LC_ALL", "C")).run(progress);
    }

    private static <T> Set<T> without(Set<T> before, Set<T> now) {
        return now.stream().filter(it -> !before.contains(it)).collect(Collectors.toSet());
    }

    /** Packages enable their units even where no systemd runs yet, so that they would come up at the next boot. */
    private static Set<String> enabledUnits() {
        if (!Files.isDirectory(ENABLED_UNITS)) {
            return Set.of();
        }
        try (Stream<Path> links = Files.walk(ENABLED_UNITS, 2)) {
            return links.filter(Files::isSymbolicLink)
                    .map(link -> link.getFileName().toString())
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void disable(Set<String> units) {
        if (!units.isEmpty() && Files.isExecutable(Path.of("/usr/bin/systemctl"))) {
            List<String> command = new ArrayList<>(List.of("/usr/bin/systemctl", "disable"));
            if (Files.isDirectory(Path.of("/run/systemd/system"))) {
                command.add("--now");
            }
            command.addAll(units);
            new Command(command, Map.of()).run();
        }
    }

    /** Erlang's port mappers (epmd) that run now. */
    private static Set<Long> portMappers() {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().command().orElse("").endsWith("/epmd"))
                .map(ProcessHandle::pid)
                .collect(Collectors.toSet());
    }

    /**
     * Until restored, packages that are being installed start no service: a {@code policy-rc.d} says 101, "forbidden by policy". One
     * that is there and already says so is left alone; another is put aside and back again. Undone at the exit of the JVM as
     * well, because a machine that keeps the file would never start a service again.
     */
    private static final class ForbiddenServiceStarts {
        private static final Path POLICY = Path.of("/usr/sbin/policy-rc.d");
        private static final Path ASIDE = Path.of("/usr/sbin/policy-rc.d.aside-by-warren");
        private static final int FORBIDDEN = 101;

        private boolean ours;

        private ForbiddenServiceStarts() {}

        static ForbiddenServiceStarts forNow() {
            ForbiddenServiceStarts forbidden = new ForbiddenServiceStarts();
            boolean already = Files.isExecutable(POLICY)
                    && Command.of(POLICY.toString(), "any-service", "start")
                                    .run()
                                    .exitCode()
                            == FORBIDDEN;
            if (!already) {
                forbidden.put();
            }
            return forbidden;
        }

        private synchronized void put() {
            try {
                Runtime.getRuntime().addShutdownHook(new Thread(this::restore));
                ours = true;
                if (Files.exists(POLICY)) {
                    Files.move(POLICY, ASIDE, StandardCopyOption.REPLACE_EXISTING);
                }
                Files.writeString(POLICY, "#!/bin/sh\nexit " + FORBIDDEN + "\n");
                Files.setPosixFilePermissions(POLICY, PosixFilePermissions.fromString("rwxr-xr-x"));
            } catch (IOException e) {
                restore();
                throw new UncheckedIOException(e);
            }
        }

        /** Starts are allowed again; more than once is fine. */
        synchronized void restore() {
            if (!ours) {
                return;
            }
            ours = false;
            try {
                Files.deleteIfExists(POLICY);
                if (Files.exists(ASIDE)) {
                    Files.move(ASIDE, POLICY);
                }
            } catch (IOException e) {
                throw new LocalException(
                        "POLICY_LEFT", POLICY + " could not be restored: " + e + ". Restore it by hand.", e);
            }
        }
    }
}
