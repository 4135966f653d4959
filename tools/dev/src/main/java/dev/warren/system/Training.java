package dev.warren.system;

import java.util.List;
import java.util.stream.Stream;

/** The commands of the run that writes the AOT cache, which contains only the code that this run has used. */
final class Training {

    /** They run without the user's request, so they change nothing, leave no audit record and call no outside system. */
    static final List<List<String>> COMMANDS = Stream.of(
                    "help",
                    "status",
                    "token --operator",
                    "settings list",
                    "settings history",
                    "orders waiting",
                    "dead-letters list --limit 1",
                    "listener list",
                    "gaps list",
                    // The id has a time after the end of the journal, so no entry is read.
                    "record --order 1fffffff-0000-7000-8000-000000000000",
                    "replay --dry-run --from 2000-01-01T00:00:00Z --to 2000-01-01T00:00:01Z"
                            + " --to-queue order-service.events")
            .map(line -> List.of(line.split(" ", -1)))
            .toList();

    private Training() {}
}
