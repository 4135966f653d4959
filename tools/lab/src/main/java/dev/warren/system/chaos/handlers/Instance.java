package dev.warren.system.chaos.handlers;

import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Jvm;
import dev.warren.system.launcher.ProcessLauncher;
import dev.warren.system.rig.Program;
import dev.warren.system.rig.ServiceProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** One instance of {@link JobService}, across its restarts. It has no HTTP server, so a file shows that it is ready. */
record Instance(ServiceProcess process, Path folder) {

    private static final int TERMINATED = 143;

    /** @param environment is called at each start */
    static Instance of(int number, Path folder, Supplier<Map<String, String>> environment) {
        String name = "worker-" + number;
        var program = new Program(name, flags -> {
            var command = Jvm.brief("-Xmx256m", "-Dlogback.configurationFile=launcher-logback.xml");
            command.addAll(flags);
            command.addAll(List.of("-cp", System.getProperty("java.class.path")));
            command.addAll(List.of(JobService.class.getName(), folder.toString(), name));
            return ProcessLauncher.of(command).with(environment.get());
        });
        return new Instance(
                new ServiceProcess(program, folder.resolve(name + ".log"), Map.of(), Optional.empty()), folder);
    }

    void awaitReady() {
        Path ready = JobService.readyFile(folder, process.pid());
        Await.until(Await.LIMIT, () -> Files.exists(ready) || !process.isAlive());
        if (!Files.exists(ready) || !process.isAlive()) {
            throw failure(process.isAlive() ? "did not begin to consume in time" : "has exited unexpectedly");
        }
    }

    /** Sends SIGTERM and waits for the exit. */
    void stop() {
        process.stop();
        int code = process.awaitExit(Duration.ZERO);
        if (code != TERMINATED) {
            throw failure("should stop on SIGTERM but exited with code " + code);
        }
    }

    /** Kills the instance and refuses later starts. After Ctrl-C, the run's thread continues until the JVM exits. */
    void close() {
        if (process.isAlive()) {
            process.kill();
        }
        process.close();
    }

    private LocalException failure(String what) {
        return new LocalException("CHAOS_INSTANCE", "%s %s; see %s".formatted(process.name(), what, process.log()));
    }
}
