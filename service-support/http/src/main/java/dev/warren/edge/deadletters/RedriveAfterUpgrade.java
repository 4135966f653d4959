package dev.warren.edge.deadletters;

import dev.warren.Warren;
import dev.warren.edge.beans.DatabaseJobs;
import dev.warren.edge.beans.ServiceHost;
import dev.warren.internal.codec.Encodings;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.messaging.deadletters.RefusedException;
import io.micronaut.context.annotation.Requires;
import io.micronaut.scheduling.annotation.Scheduled;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Redrives the dead letters that an earlier release could not read and this one can. During an upgrade, an old instance
 * parks an event of a newly bound type, or one with a new enum value. A dead letter that an operator has acted on is
 * left to the operator.
 */
@Singleton
@Requires(beans = ServiceHost.class)
final class RedriveAfterUpgrade {

    private static final Logger log = LoggerFactory.getLogger(RedriveAfterUpgrade.class);

    private static final String ACTOR = "upgrade";
    private static final int PAGE = 100;

    private final DeadLetters letters;
    private final ServiceHost host;
    private volatile long parkedAtLastSearch;

    RedriveAfterUpgrade(Warren warren, ServiceHost host) {
        letters = warren.deadLetters();
        this.host = host;
    }

    @Scheduled(initialDelay = "5s", fixedDelay = "5s", scheduler = DatabaseJobs.SCHEDULER)
    void search() {
        if (letters.parked() == parkedAtLastSearch) {
            return;
        }
        long parked = letters.parked();
        try {
            int redriven = redriveReadable(host.participant().name() + " does not consume ")
                    + redriveReadable("INVALID_EVENT: ");
            if (redriven > 0) {
                log.info("Redrove {} dead letters that an earlier release could not read", redriven);
            }
            // An old instance that still runs can park them again, which leaves their number unchanged.
            parkedAtLastSearch = redriven == 0 ? parked : -1;
        } catch (SQLException e) {
            log.warn("Could not search for dead letters of an earlier release, which is retried: {}", e.getMessage());
        }
    }

    private int redriveReadable(String reason) throws SQLException {
        int redriven = 0;
        Optional<UUID> below = Optional.empty();
        while (true) {
            List<DeadLetter> page = letters.list(Filter.parkedWithReason(reason), below, PAGE);
            for (DeadLetter letter : page) {
                if (letter.reason().startsWith(reason) && redriveIfReadable(letter.id())) {
                    redriven++;
                }
            }
            if (page.size() < PAGE) {
                return redriven;
            }
            below = Optional.of(page.getLast().id());
        }
    }

    private boolean redriveIfReadable(UUID id) throws SQLException {
        try {
            if (!isReadable(letters.find(id))
                    || letters.auditLog(id).stream().anyMatch(it -> !it.actor().equals(ACTOR))) {
                return false;
            }
            letters.redrive(id, false, ACTOR);
            return true;
        } catch (RefusedException e) {
            // Another instance was faster, or the message is so old that only an operator may force it.
            log.debug("Dead letter {} was not redriven: {}", id, e.getMessage());
            return false;
        }
    }

    private boolean isReadable(DeadLetter letter) {
        String type = letter.type();
        if (type == null || !host.participant().consumes().contains(type)) {
            return false;
        }
        try {
            host.contract()
                    .read(
                            type,
                            Encodings.asJson(letter.properties(), letter.body()).orElse(letter.body()));
            return true;
        } catch (RuntimeException stillInvalid) {
            return false;
        }
    }
}
