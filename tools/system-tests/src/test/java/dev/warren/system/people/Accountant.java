package dev.warren.system.people;

import static dev.warren.system.people.Rule.EXPORTED_PERIOD_NEVER_CHANGES;
import static dev.warren.system.people.Rule.FILES_ADD_UP_TO_THE_BOOKS;

import dev.warren.payments.ledger.Entry;
import dev.warren.system.people.Request.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.random.RandomGenerator;

/** Exports each period an hour after its end, and keeps the files. */
final class Accountant {

    private final Services services;
    private Instant closedUntil = Instant.MIN;
    private List<Entry> files = List.of();

    Accountant(Services services) {
        this.services = services;
    }

    static Request closePeriod(World world, RandomGenerator random) {
        return new Request("the accountant exports a period", () -> Reply.ACCEPTED, world.accountant::export);
    }

    /** Checks the files of all periods against what the shop has really kept. */
    void audit(int kept) {
        export();
        int sum = Euros.sum(files.stream().map(Entry::amount));
        FILES_ADD_UP_TO_THE_BOOKS.require(sum == kept, "the files add up to %s, but the shop kept %s", sum, kept);
    }

    private void export() {
        List<Entry> again = linesBefore(closedUntil);
        EXPORTED_PERIOD_NEVER_CHANGES.require(again.equals(files), "the files had %s, and now have %s", files, again);
        closedUntil = services.pass(Duration.ofSeconds(1));
        services.pass(Duration.ofHours(1));
        files = linesBefore(closedUntil);
    }

    private List<Entry> linesBefore(Instant end) {
        return services.ledger().stream().filter(it -> it.time().isBefore(end)).toList();
    }
}
