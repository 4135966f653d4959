package dev.warren.conformance;

import static dev.warren.conformance.Feature.*;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.HeldEvents;
import dev.warren.conformance.Parcels.Erased;
import dev.warren.conformance.Parcels.Parcel;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.deadletters.Edit;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.messaging.deadletters.Forecast;
import dev.warren.messaging.deadletters.Redrive;
import dev.warren.messaging.deadletters.RefusedException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Takes the parked dead letters of a run to their end, and checks the effects after each kind of action. */
final class DeadLetterActions {

    private final FeatureSet features;
    private final ParcelSystem system;
    private final Operator operator;
    private final Expectations expectations;
    private final List<DeadLetterCase> cases;

    /** One for each receiver. */
    private final Map<DeadLetterCase, List<DeadLetter>> letters = new HashMap<>();

    DeadLetterActions(Expectations expectations, List<DeadLetterCase> cases) throws SQLException {
        this.features = expectations.features();
        this.system = expectations.system();
        this.operator = expectations.operator();
        this.expectations = expectations;
        this.cases = cases;
        for (DeadLetterCase it : cases) {
            letters.put(it, service().list(filter(it), Optional.empty(), 100));
        }
    }

    private DeadLetters service() {
        return system.consumers.last().deadLetters();
    }

    private static Filter filter(DeadLetterCase it) {
        return Filter.parkedWithReason(it.first().id().toString());
    }

    private List<DeadLetterCase> with(Feature action) {
        return cases.stream().filter(it -> it.actions().has(action)).toList();
    }

    void run() throws Exception {
        if (features.acts(ORDERED)) {
            assertThat(heldEvents().awaited(1_000).stream()
                            .map(HeldEvents.Awaited::event)
                            .map(UUID::toString))
                    .as("the events that an operator sees as awaited")
                    .containsAll(cases.stream().map(this::messageId).toList());
        }
        whileBroken();
        system.service.failures.rejected.clear();
        if (features.has(FORECAST)) {
            Forecast forecast = service().forecast(Filter.PARKED);
            assertThat(forecast.failing()).isEmpty();
            assertThat(forecast.handled())
                    .as("%s", forecast)
                    .isEqualTo((long) cases.size() * Receiver.of(features).size() - forecast.skipped());
            system.service.observations.note(FORECAST);
        }
        release();
        giveUp();
        redrive();
    }

    private void whileBroken() throws Exception {
        if (features.has(FORECAST)) {
            Forecast forecast = service().forecast(Filter.PARKED);
            assertThat(forecast.matching())
                    .isEqualTo((long) cases.size() * Receiver.of(features).size());
            assertThat(forecast.skipped()).isEqualTo(features.has(NON_TRANSACTIONAL) ? cases.size() : 0);
            assertThat(forecast.handled()).as("%s", forecast).isZero();
        }
        for (DeadLetter letter : letters.values().stream().flatMap(List::stream).toList()) {
            if (features.has(EDIT)) {
                DeadLetter whole = service().find(letter.id());
                byte[] body = new String(whole.body(), UTF_8)
                        .replace("\"new\"", "\"edited\"")
                        .getBytes(UTF_8);
                var edit = new Edit(
                        whole.version(),
                        Optional.of(body),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Map.of());
                service().edit(letter.id(), edit, Operator.NAME);
            }
            if (features.has(REDRIVE)) {
                service().redrive(letter.id(), false, Operator.NAME);
            }
        }
        expectations.check("before the cause of the dead letters is fixed");
    }

    /** A released event that is not handled yet would wait again for a restored one, so the restores come later. */
    private void release() throws Exception {
        for (DeadLetterCase it : with(SKIP_AWAITED)) {
            heldEvents().skip(UUID.fromString(messageId(it)));
            expectations.handled(List.of(it.second()));
        }
        for (DeadLetterCase it : with(RESTORE_DISCARDED)) {
            for (DeadLetter letter : letters.get(it)) {
                service().discard(letter.id(), "by mistake", Operator.NAME);
            }
            expectations.none(it.first());
            expectations.handled(List.of(it.second()));
        }
        expectations.check("after skipping and discarding");
    }

    private void giveUp() throws Exception {
        for (DeadLetterCase it : cases) {
            for (DeadLetter letter : letters.get(it)) {
                if (it.actions().has(RESTORE_DISCARDED)) {
                    service().restore(letter.id(), Operator.NAME);
                    expectations.parked(it.first());
                }
                if (it.actions().has(DISCARD)) {
                    service().discard(letter.id(), "undeliverable", Operator.NAME);
                }
            }
            if (it.actions().has(ERASURE) && it.actions().has(DISCARD) && features.acts(ORDERED)) {
                // The erasure would otherwise race with the event that the discard has released.
                expectations.none(it.first());
                expectations.handled(List.of(it.second()));
                expectations.awaitEffects();
            }
            if (it.actions().has(ERASURE)) {
                new ParcelWorkload(features, system, operator)
                        .publish(
                                system.publishers.first(), new Erased(it.first().person()));
            }
            if (it.releasesSecond() && !it.erasesSecond(features)) {
                expectations.handled(List.of(it.second()));
            }
            if (!it.staysParked()) {
                expectations.none(it.first());
            }
        }
        for (DeadLetterCase it : with(ERASURE)) {
            String stored = "select id from dead_letters where position(convert_to(?, 'UTF8') in body) > 0";
            operator.await(
                    () -> system.database.select(stored, it.first().person().toString()));
            // Behind an ordered event, the instances start only after the erasure.
            if (!features.acts(ORDERED)) {
                String kept = "select saga from warren_sagas where strpos(data::text, ?) > 0 and not erased";
                assertThat(system.database.select(kept, it.second().id().toString()))
                        .isEmpty();
            }
        }
        expectations.check("after restoring, discarding and erasing");
    }

    /** A case without a redrive of its own also ends with one, which shows that its dead letter is still whole. */
    private void redrive() throws Exception {
        var single = cases.stream()
                .filter(it -> it.actions().has(REDRIVE)
                        || (it.staysParked() && !it.actions().has(BULK_REDRIVE)))
                .toList();
        if (single.stream().anyMatch(it -> it.staysParked() && !it.isSkipped())) {
            operator.whilePaused(() -> redriveEach(single));
        } else {
            redriveEach(single);
        }
        for (DeadLetterCase it : with(BULK_REDRIVE)) {
            UUID id = service().redrive(filter(it), false, Operator.NAME).id();
            operator.await("the redrive ends", () -> service().findRedrive(id).status() != Redrive.Status.RUNNING);
            assertThat(service().findRedrive(id).status())
                    .isEqualTo(it.isSkipped() ? Redrive.Status.STOPPED : Redrive.Status.DONE);
        }
        for (DeadLetterCase it : cases) {
            Parcel first = features.has(EDIT) ? it.first().withNote("edited") : it.first();
            expectations.none(first);
            if (it.isSkipped()) {
                for (DeadLetter letter : letters.get(it)) {
                    service().discard(letter.id(), "skipped", Operator.NAME);
                }
            }
            boolean isHandled = it.staysParked() && !it.isSkipped();
            if (!it.erasesSecond(features)) {
                expectations.handled(isHandled ? List.of(first, it.second()) : List.of(it.second()));
            }
        }
        expectations.check("after the redrives");
    }

    private void redriveEach(List<DeadLetterCase> redriven) throws SQLException {
        for (DeadLetterCase it : redriven) {
            for (DeadLetter letter : letters.get(it)) {
                if (it.staysParked() && !it.isSkipped()) {
                    service().redrive(letter.id(), false, Operator.NAME);
                } else {
                    assertThatThrownBy(() -> service().redrive(letter.id(), false, Operator.NAME))
                            .isInstanceOf(RefusedException.class);
                }
            }
        }
    }

    private String messageId(DeadLetterCase it) {
        return letters.get(it).getFirst().messageId();
    }

    private HeldEvents heldEvents() {
        return system.consumers.last().heldEvents();
    }
}
