package dev.warren.system.check.collect;

import dev.warren.system.check.Call;
import dev.warren.system.check.Evidence;
import dev.warren.system.check.Evidence.Instances;
import dev.warren.system.check.Evidence.ReceivedEmails;
import dev.warren.system.check.Evidence.ReceivedEmails.Mail;
import dev.warren.system.check.Evidence.Resource;
import dev.warren.system.check.Ledger;
import dev.warren.system.check.Ledger.Account;
import dev.warren.system.check.Limits;
import dev.warren.system.check.Traffic;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Traffic.Parked;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the evidence of an idle system. It only reads, and blocks for a few seconds. */
public record Collector(LiveSystem system, Limits limits, Interference interference) {

    private static final int UUID_LENGTH = 36;

    /**
     * @param calls all requests of the clients with their outcomes, if they were recorded
     * @param baseline the resource counts before the run, if they were measured
     */
    public Evidence collect(Optional<List<Call>> calls, Optional<Usage> baseline) {
        var resources = baseline.map(before -> Usage.of(system).since(before));
        try (var archive = new LiveArchive(system, limits)) {
            Evidence rest = archive.rest();
            Ledger books = archive.books();
            Traffic traffic = traffic(archive, rest.traffic(), books.accounts(), Journal.read(system, Instant.EPOCH));
            return evidence(rest, calls, books, traffic, system.mails().get(), resources);
        }
    }

    Evidence evidence(
            Evidence rest,
            Optional<List<Call>> calls,
            Ledger books,
            Traffic traffic,
            List<Mail> mails,
            Optional<List<Resource>> resources) {
        return new Evidence(
                rest.takenAt(),
                limits,
                calls,
                books,
                traffic,
                rest.broker(),
                Optional.of(new ReceivedEmails(mails, interference.refusedMails(), interference.mailWindows())),
                rest.instances().map(it -> new Instances(it.live(), it.views(), interference.pauses())),
                resources);
    }

    Traffic traffic(LiveArchive archive, Traffic rest, List<Account> accounts, List<Event> journal) {
        Map<String, Set<UUID>> inboxes = new HashMap<>();
        rest.hears().keySet().forEach(service -> {
            var inbox = new HashSet<UUID>();
            archive.inbox(service).forEachRemaining(inbox::add);
            inboxes.put(service, inbox);
        });
        List<Event> events = journal.stream().map(archive::judged).collect(Collectors.toCollection(ArrayList::new));
        var met = Stream.of(inboxes, rest.outboxes())
                .flatMap(boxes -> boxes.values().stream())
                .flatMap(Set::stream);
        events.addAll(
                PersonalEvents.named(PersonalEvents.of(accounts, events), Stream.concat(met, ids(rest.parked()))));
        inboxes.forEach((service, inbox) -> inbox.addAll(archive.completedByHandlers(service, events)));
        return new Traffic(rest.hears(), events, inboxes, rest.outboxes(), rest.parked(), interference.poison());
    }

    static Stream<UUID> ids(List<Parked> parked) {
        return parked.stream()
                .map(Parked::messageId)
                .filter(id -> id != null && id.length() == UUID_LENGTH && id.matches("[0-9a-f-]+"))
                .map(UUID::fromString);
    }
}
