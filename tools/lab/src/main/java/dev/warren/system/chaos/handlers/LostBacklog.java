package dev.warren.system.chaos.handlers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Loses the broker, and with it the journal, while events wait. It ends a run, because those events never take effect. */
record LostBacklog(Databases databases, Vhost vhost, Path folder) {

    private static final String HANDLER = HandlerKind.CONCURRENT.name();

    /** A gap that closes automatically does so within one exchange of the markers. */
    private static final int EXCHANGES = 3;

    /** Call it when all instances are stopped. */
    List<Violation> run(Instance instance) throws IOException {
        databases.select(
                "insert into warren_pauses values (?, ?, 'chaos', null, now()) returning 1",
                row -> true,
                JobService.NAME,
                HANDLER);
        Path stop = folder.resolve(JobPublisher.STOP_FILE);
        Files.delete(stop);
        instance.process().launch();
        instance.awaitReady();
        Waits.require(
                "a backlog",
                () -> vhost.readyMessages().entrySet().stream()
                        .anyMatch(it -> it.getKey().contains(HANDLER) && it.getValue() > 0));
        Files.createFile(stop);
        vhost.replace();
        List<String> before = markers();
        Waits.require(
                "markers on the new broker",
                () -> markers().stream().filter(it -> !before.contains(it)).count() >= EXCHANGES);
        boolean isReported = Alarms.in(folder).isAnyOn();
        instance.stop();
        return isReported
                ? List.of()
                : List.of(
                        new Violation(Violation.Kind.LOSS_NOT_REPORTED, "no gap is open after the loss of a backlog"));
    }

    private List<String> markers() {
        return databases.select("select unnest(written)::text as id from warren_markers", row -> row.text("id"));
    }
}
