package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.local.Await;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Edit;
import dev.warren.messaging.recovery.Gap;
import dev.warren.saga.SagaDefinition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Patient 5 and bed 5 have their numbers from different sequences. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class ErasureScopeIT {

    @Event("ward.patient-erased.v1")
    record PatientErased(int patient) {}

    @Event(value = "ward.measured.v1", ordered = true)
    record Measured(int patientId, String value) {}

    @Event(value = "ward.bed-broke.v1", plainSubject = true)
    record BedBroke(int bed, String part) {}

    @Event("ward.noted.v1")
    record Noted(int number) {}

    @Event(value = "ward.referred.v1", aliases = "org.clinic.Referred")
    record Referred(String guest) {}

    @Event("ward.guest-erased.v1")
    record GuestErased(String guest) {}

    @Event(value = "ward.invited.v1", plainSubject = true)
    record Invited(String guest) {}

    record Stay(int number, int patient) {}

    private static final SagaDefinition<Stay> CLEANING = noting("cleaning");
    private static final SagaDefinition<Stay> BILLING = noting("billing").erasedWith(Stay::patient);

    private static SagaDefinition<Stay> noting(String name) {
        return SagaDefinition.of(name, Stay.class, Stay::number)
                .step(
                        "note",
                        s -> s.publish(Noted.class, it -> new Noted(it.number()))
                                .noCompensation());
    }

    @Test
    void an_erasure_spares_what_shares_the_number_and_skips_the_ordered_events_of_the_person() throws Exception {
        try (var ward = new Workshop()) {
            Warren warren = ward.start(ward.service()
                    .publishes(PatientErased.class, Measured.class, BedBroke.class)
                    .erasesSubjectOn(PatientErased.class, Measured.class)
                    .saga(CLEANING)
                    .saga(BILLING)
                    .on(Measured.class, (it, transaction) -> chart(transaction, "own", it))
                    .handler("chart", Measured.class, h -> h.transactional((it, t) -> chart(t, "named", it)))
                    .on(BedBroke.class, (it, transaction) -> {
                        throw new NonRetryableException("no spare part");
                    }));
            for (Stay stay : List.of(new Stay(5, 8), new Stay(6, 5))) {
                warren.transact(it -> warren.startSaga(it, CLEANING, stay) && warren.startSaga(it, BILLING, stay));
            }
            ward.publish(new Measured(5, "bad"), new Measured(5, "first"), new BedBroke(5, "wheel"));
            ward.awaitDeadLetters(3);
            await().until(() -> ward.texts("select message_id from held_events").size() == 2);

            ward.publish(new PatientErased(5));
            assertThat(ward.texts("select type from dead_letters")).containsExactly("ward.bed-broke.v1");
            ward.publish(new Measured(5, "bad again"), new Measured(5, "second"), new BedBroke(5, "rail"));

            await().untilAsserted(
                            () -> assertThat(ward.done()).containsExactlyInAnyOrder("own second", "named second"));
            assertThat(ward.awaitDeadLetters(2)).allMatch(it -> "ward.bed-broke.v1".equals(it.type()));
            assertThat(ward.texts("select saga || ' ' || key from warren_sagas where not erased"))
                    .containsExactlyInAnyOrder("cleaning 5", "cleaning 6", "billing 5");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "org.clinic.Referred, 5",
        "ward.referred.v1, 5",
        "ward.referred.v1, 0198c5a4-7b1e-7c3d-9a52-6f0e8d2b4c17"
    })
    void a_foreign_cloud_event_is_erased_by_its_subject(String type, String guest) throws Exception {
        try (var ward = new Workshop();
                var clinic = connect(ward)) {
            ward.start(refusingReferrals(ward));
            refer(clinic.createChannel(), type, guest, "6");
            ward.awaitDeadLetters(2);

            ward.publish(new GuestErased(guest));
            refer(clinic.createChannel(), type, guest, "7");

            await().untilAsserted(() -> assertThat(
                            ward.texts("select convert_from(body, 'UTF8')::json ->> 'subject' from dead_letters"))
                    .containsExactlyInAnyOrder("6", "7"));
        }
    }

    @Test
    void an_edit_of_a_foreign_subject_decides_whose_erasure_deletes_the_dead_letter() throws Exception {
        try (var ward = new Workshop();
                var clinic = connect(ward)) {
            Warren warren = ward.start(refusingReferrals(ward));
            refer(clinic.createChannel(), "org.clinic.Referred", "ann");
            DeadLetter letter = ward.awaitDeadLetters(1).getFirst();
            byte[] body = new String(letter.body(), StandardCharsets.UTF_8)
                    .replace("ann", "carl")
                    .getBytes(StandardCharsets.UTF_8);
            var edit = new Edit(
                    letter.version(),
                    Optional.of(body),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Map.of());
            warren.deadLetters().edit(letter.id(), edit, "operator");

            assertThat(warren.deadLetters().original(letter.id())).isPresent();

            ward.publish(new GuestErased("ann"));
            assertThat(ward.texts("select message_id from dead_letters")).hasSize(1);
            assertThat(warren.deadLetters().original(letter.id())).isEmpty();
            assertThat(ward.texts("select reason from dead_letters")).noneMatch(it -> it.contains("ann"));

            ward.publish(new GuestErased("carl"));
            assertThat(ward.texts("select message_id from dead_letters")).isEmpty();
        }
    }

    @Test
    void the_audit_log_keeps_no_later_note_about_an_erased_saga() throws Exception {
        var waiting = SagaDefinition.of("stay", Stay.class, Stay::number)
                .erasedWith(Stay::patient)
                .step("leave", s -> s.completesOn(Noted.class).noTimeout());
        try (var ward = new Workshop()) {
            Warren warren = ward.start(ward.service()
                    .publishes(PatientErased.class)
                    .erasesSubjectOn(PatientErased.class, PatientErased.class)
                    .saga(waiting));
            warren.transact(it ->
                    warren.startSaga(it, waiting, new Stay(1, 5)) && warren.startSaga(it, waiting, new Stay(2, 6)));
            ward.publish(new PatientErased(5));

            warren.sagas().cancel("stay", "1", "Ann has called", "operator");
            warren.sagas().cancel("stay", "2", "Bob has called", "operator");

            assertThat(ward.texts("select concat(key, ':', note) from warren_saga_audit order by id"))
                    .containsExactly(":", "2:Bob has called");
        }
    }

    @Test
    void a_saga_with_the_id_as_its_subject_is_erased_if_its_data_is_unreadable() throws Exception {
        try (var ward = new Workshop()) {
            Warren warren = ward.start(ward.service()
                    .publishes(PatientErased.class)
                    .erasesSubjectOn(PatientErased.class, PatientErased.class)
                    .saga(BILLING));
            warren.transact(it -> warren.startSaga(it, BILLING, new Stay(5, 5)));
            ward.execute("update warren_sagas set data = '[]'");

            ward.publish(new PatientErased(5));

            assertThat(ward.texts("select key from warren_sagas where not erased"))
                    .isEmpty();
        }
    }

    @Test
    void a_delayed_event_with_a_plain_subject_is_erased() throws Exception {
        try (var ward = new Workshop()) {
            Warren warren = ward.start(ward.service()
                    .publishes(GuestErased.class, Invited.class)
                    .erasesSubjectOn(GuestErased.class, Invited.class));
            Instant later = Instant.now().plusSeconds(3600);
            warren.transact(it -> warren.publishAt(later, it, new Invited("ann")));
            UUID kept = warren.transact(it -> warren.publishAt(later, it, new Invited("bob")));

            ward.publish(new GuestErased("ann"));

            assertThat(ward.texts("select id from outbox where routing_key = 'ward.invited.v1'"))
                    .containsExactly(kept.toString());
        }
    }

    private static WarrenBuilder refusingReferrals(Workshop ward) {
        return ward.service()
                .publishes(GuestErased.class)
                .erasesSubjectOn(GuestErased.class, Referred.class)
                .on(Referred.class, (it, transaction) -> {
                    throw new NonRetryableException("no bed for " + it.guest());
                });
    }

    private static Connection connect(Workshop ward) throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(ward.vhost.amqpUri());
        return factory.newConnection();
    }

    private static void refer(Channel channel, String type, String... guests) throws IOException {
        var structured = new BasicProperties.Builder()
                .appId("clinic")
                .contentType("application/cloudevents+json")
                .build();
        for (String guest : guests) {
            String event = """
                    {"specversion": "1.0", "id": "%s", "source": "/clinic", "type": "%s", "subject": "%s",
                     "time": "2026-03-01T10:00:00Z", "sequence": "1", "data": {"guest": "%3$s"}}""".formatted(UUID.randomUUID(), type, guest);
            channel.basicPublish("", "workshop.events", structured, event.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static void chart(Warren.Transaction transaction, String handler, Measured event) throws SQLException {
        if (event.value().startsWith("bad")) {
            throw new NonRetryableException("unreadable");
        }
        Workshop.store(transaction, handler + " " + event.value());
    }

    @Test
    void a_recovery_delivers_what_shares_the_number_of_an_erased_person() throws Exception {
        try (var ward = new Warehouse()) {
            Supplier<WarrenBuilder> service = () -> ward.service()
                    .publishes(PatientErased.class, Measured.class, BedBroke.class)
                    .erasesSubjectOn(PatientErased.class, Measured.class)
                    .on(PatientErased.class, (it, transaction) -> {})
                    .on(Measured.class, (it, transaction) -> Workshop.store(transaction, it.value()))
                    .on(BedBroke.class, (it, transaction) -> Workshop.store(transaction, it.part()));
            Warren before = ward.start(service.get());
            ward.awaitExchanges(1);
            var backup = TableBackup.of(ward.database);
            before.transact(it -> {
                for (Object event : List.of(new Measured(5, "fever"), new BedBroke(5, "wheel"), new PatientErased(5))) {
                    before.publish(it, event);
                }
                return true;
            });
            before.awaitIdle(Await.LIMIT);
            before.close();
            backup.restore(ward.database);

            Warren restored = ward.start(service.get());
            restored.recovery()
                    .recover(Warehouse.awaitGap(restored, Gap.Cause.RESTORED).id(), "alice");
            ward.awaitNoGap(restored);

            assertThat(ward.done()).containsExactly("wheel");
        }
    }
}
