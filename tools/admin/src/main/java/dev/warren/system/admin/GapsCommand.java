package dev.warren.system.admin;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.recovery.StoredGap;
import dev.warren.local.errors.LocalException;
import dev.warren.system.shop.DeadLetterSource;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Repairs the gaps of added services through their databases, because a secured shop closes their consoles. */
@Command(
        name = "gaps",
        description = "List, recover or dismiss the gaps of added services: periods in which a service may have lost"
                + " events, as after a restore.")
public final class GapsCommand extends CommandGroup {

    private static final String ACTOR = "./warren gaps";
    private static final String ID = "The gap's id, as shown by gaps list.";

    private final Supplier<List<StoredGap>> services;

    public GapsCommand() {
        this(() -> DeadLetterSource.current().gaps());
    }

    GapsCommand(Supplier<List<StoredGap>> services) {
        this.services = services;
    }

    @Command(name = "list", description = "List the open gaps. The service's log has the number of missing events.")
    int list() {
        List<String> lines = services.get().stream()
                .flatMap(service -> find(service).stream()
                        .map(gap -> "%s: %s, noticed at %s; %s%n  %s: %s"
                                .formatted(
                                        service.service(),
                                        gap.id(),
                                        gap.noticedAt(),
                                        gap.state(),
                                        gap.cause(),
                                        gap.cause().description())))
                .toList();
        out().println(lines.isEmpty() ? "No added service has an open gap." : String.join("\n", lines));
        return 0;
    }

    @Command(
            name = "recover",
            description = "Let the service deliver the missing events from the journal. Its handlers run as for new"
                    + " events, so they may repeat a side effect.")
    int recover(@Parameters(paramLabel = "ID", description = ID) UUID id) {
        out().println(decide(true, id)
                + " delivers the missing events at its next check. To follow it, run gaps list.");
        return 0;
    }

    @Command(name = "dismiss", description = "Close a gap without delivering any further event.")
    int dismiss(@Parameters(paramLabel = "ID", description = ID) UUID id) {
        out().println("The gap of " + decide(false, id) + " is dismissed.");
        return 0;
    }

    /** Returns the name of the service that has the gap. */
    private String decide(boolean isApproved, UUID id) {
        for (StoredGap service : services.get()) {
            try {
                if (find(service).isPresent() && service.decide(isApproved, id, ACTOR)) {
                    return service.service();
                }
            } catch (SQLException e) {
                throw unavailable(service, e);
            }
        }
        throw new LocalException(
                "NOT_FOUND",
                "no added service has the gap %s. It is closed, or it has grown and has a new id. Run gaps list"
                        .formatted(id));
    }

    private static Optional<StoredGap.Summary> find(StoredGap service) {
        try {
            return service.find();
        } catch (SQLException e) {
            throw unavailable(service, e);
        }
    }

    private static LocalException unavailable(StoredGap service, SQLException e) {
        return new LocalException(
                "DATABASE_UNREADABLE",
                "the database of %s failed: %s. Check ./warren status".formatted(service.service(), Failures.reason(e)),
                e);
    }
}
