package dev.warren.saga.benchmark;

import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** The CPU time that some processes use from now on. Processes that begin or end meanwhile are left out. */
public final class CpuTime {

    private final Map<ProcessHandle, Duration> before = new HashMap<>();

    private CpuTime(Stream<ProcessHandle> processes) {
        processes.forEach(it -> it.info().totalCpuDuration().ifPresent(used -> before.put(it, used)));
    }

    static CpuTime ofThisJvm() {
        return new CpuTime(Stream.of(ProcessHandle.current()));
    }

    public static CpuTime ofServer(DataSource database) throws SQLException {
        long backend = Sql.select(database, "select pg_backend_pid() as pid", row -> row.number("pid"))
                .getFirst();
        return withChildren(ProcessHandle.of(backend)
                .flatMap(ProcessHandle::parent)
                .orElseThrow()
                .pid());
    }

    static CpuTime withChildren(long pid) {
        var process = ProcessHandle.of(pid).orElseThrow();
        return new CpuTime(Stream.concat(Stream.of(process), process.descendants()));
    }

    public double millisPer(int times) {
        long millis = before.entrySet().stream()
                .flatMap(it -> it.getKey().info().totalCpuDuration().map(used -> used.minus(it.getValue())).stream())
                .mapToLong(Duration::toMillis)
                .sum();
        return (double) millis / times;
    }
}
