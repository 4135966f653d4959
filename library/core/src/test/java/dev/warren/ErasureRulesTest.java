package dev.warren;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.events.CommandKeys;
import dev.warren.internal.events.Erasures;
import dev.warren.internal.events.StoredMessage;
import dev.warren.internal.events.Subjects;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.support.Privacy;
import dev.warren.saga.SagaDefinition;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ErasureRulesTest {

    @Event("library.reader-left.v1")
    record ReaderLeft(String reader) {}

    @Event("library.reader-moved.v2")
    record ReaderMoved(String readerId) {}

    @Event("library.book-lost.v1")
    record BookLost(String book) {}

    @Event("library.card-closed.v1")
    record CardClosed(long id) {}

    record Loan(String id, String reader) {}

    private static final SagaDefinition<Loan> LOAN = SagaDefinition.of("loan", Loan.class, Loan::id)
            .step(
                    "report",
                    s -> s.publish(BookLost.class, it -> new BookLost(it.id())).noCompensation());

    private final WarrenBuilder library =
            Warren.service("library").publishes(ReaderLeft.class, ReaderMoved.class, BookLost.class, CardClosed.class);

    @Test
    void a_listed_event_is_erased_in_any_version() {
        library.erasesSubjectOn(ReaderLeft.class, ReaderMoved.class);

        assertThat(erases("17", "library.reader-moved.v1")).isTrue();
        assertThat(erases("17", "library.unknown.v1")).isFalse();
    }

    @Test
    void a_text_without_a_list_is_refused_with_the_line_to_write() {
        assertThatThrownBy(library.saga(LOAN).erasesSubjectOn(ReaderLeft.class)::start)
                .hasMessageContaining("erasesSubjectOn(ReaderLeft.class, BookLost.class, CardClosed.class, Loan.class,"
                        + " ReaderMoved.class)");
    }

    @Event("library.tenant-reader-left.v1")
    record TenantReaderLeft(UUID tenantId, UUID reader) {}

    @Event(value = "library.lent.v1", ordered = true)
    record Lent(UUID eventId, UUID book) {}

    @Event(value = "library.seat-booked.v1", ordered = true, subject = "eventId")
    record SeatBooked(UUID eventId, int seat) {}

    @Event("library.opened.v1")
    record Opened(UUID eventId, UUID branch) {}

    @Test
    void an_event_id_or_a_tenant_is_no_default_subject_of_an_order_an_erasure_or_a_saga() {
        library.publishes(SeatBooked.class, Opened.class, TenantReaderLeft.class)
                .participant();

        assertThatThrownBy(library.erasesSubjectOn(TenantReaderLeft.class)::start)
                .hasMessageContaining("@Event(value = \"library.tenant-reader-left.v1\", subject = \"reader\")");
        assertThatThrownBy(Warren.service("library").publishes(Lent.class)::start)
                .hasMessageContaining("subject = \"book\"");
        var waiting = LOAN.step("open", s -> s.completesOn(Opened.class).noTimeout());
        assertThatThrownBy(Warren.service("library").saga(waiting)::start).hasMessageContaining("subject = \"branch\"");
    }

    @Event("library.card-lost.v1")
    record CardLost(byte[] card) {}

    @Test
    void a_subject_without_a_stable_text_is_refused() {
        assertThatThrownBy(library.publishes(CardLost.class).erasesSubjectOn(CardLost.class)::start)
                .hasMessageContaining("have different texts");
    }

    static final class CardId {
        final long value = 17;
    }

    @Test
    void an_id_class_without_a_text_has_the_subject_of_its_value() {
        assertThat(Subjects.id(new CardId())).isEqualTo(Subjects.id(17));
    }

    @Test
    void a_list_decides_for_every_id_that_is_not_a_uuid() {
        library.saga(LOAN).erasesSubjectOn(ReaderLeft.class, CardClosed.class);

        assertThat(erases("17", "library.card-closed.v1")).isTrue();
        assertThat(erases("A-17", "library.book-lost.v1")).isFalse();
        assertThat(erasesLoan("A-17", "A-17", "B-1")).isFalse();

        library.erasesSubjectOn(ReaderLeft.class, Loan.class);
        assertThat(erasesLoan("17", "17", "3")).isTrue();
    }

    @Test
    void an_instance_that_is_stored_under_its_key_belongs_to_the_person_in_its_data() {
        library.saga(LOAN.erasedWith(Loan::reader)).erasesSubjectOn(ReaderLeft.class, ReaderMoved.class);

        assertThat(erasesLoan("17", "3", "17")).isTrue();
        assertThat(erasesLoan("17", "17", "17")).isTrue();
        assertThat(erasesLoan("17", "17", "3")).isFalse();
    }

    @Test
    void a_number_of_unknown_meaning_and_an_unknown_class_are_refused() {
        assertThatThrownBy(library.erasesSubjectOn(CardClosed.class)::start)
                .hasMessageContaining("erasesSubjectOn(CardClosed.class, BookLost.class, ");
        assertThatThrownBy(library.erasesSubjectOn(CardClosed.class, Loan.class)::start)
                .hasMessageContaining("Loan is passed to erasesSubjectOn");
    }

    private static final UUID ANN = UUID.fromString("0198c5a4-7b1e-7c3d-9a52-6f0e8d2b4c17");
    private static final UUID BOB = UUID.fromString("0198c5a4-7b1e-7c3d-9a52-6f0e8d2b4c18");

    @Event("library.member-left.v1")
    record MemberLeft(UUID member, UUID clerk) {}

    record MemberId(UUID value) {}

    @Event("library.member-joined.v1")
    record MemberJoined(MemberId member, String name) {}

    @Event("library.royalty-due.v1")
    record RoyaltyDue(UUID author, List<MemberId> readers) {}

    @Event("library.reviewed.v1")
    record Reviewed(UUID member, String text) {}

    @Test
    void a_uuid_besides_the_subject_is_refused_without_a_list() {
        library.publishes(MemberLeft.class, MemberJoined.class, RoyaltyDue.class)
                .erasesSubjectOn(MemberLeft.class);

        assertThatThrownBy(library::start)
                .hasMessageContaining("as in RoyaltyDue.readers. Write erasesSubjectOn(MemberLeft.class, ");
    }

    @Test
    void a_list_decides_for_a_uuid_too() {
        library.publishes(MemberLeft.class, RoyaltyDue.class, Reviewed.class)
                .erasesSubjectOn(MemberLeft.class, Reviewed.class);

        assertThat(erasesAnn("library.reviewed.v1", BOB, ANN)).isTrue();
        assertThat(erasesAnn("library.royalty-due.v1", ANN, "")).isFalse();
        assertThat(erasesAnn("library.unknown.v1", ANN, "")).isTrue();
        assertThat(erasesAnn("library.unknown.v1", BOB, ANN)).isFalse();
    }

    @Test
    void without_a_list_the_event_of_another_stays_although_its_text_names_the_person() {
        library.publishes(MemberLeft.class, Reviewed.class).erasesSubjectOn(MemberLeft.class);

        assertThat(erasesAnn("library.reviewed.v1", ANN, BOB)).isTrue();
        assertThat(erasesAnn("library.reviewed.v1", BOB, ANN)).isFalse();
    }

    @Test
    void a_subject_may_be_the_text_of_the_persons_uuid_in_upper_case() {
        library.publishes(MemberLeft.class).erasesSubjectOn(MemberLeft.class);
        byte[] properties = WireProperties.write(new BasicProperties());
        String text = ANN.toString().toUpperCase(Locale.ROOT);
        byte[] body = "{\"readerId\":\"%s\"}".formatted(text).getBytes(UTF_8);

        assertThat(scope().includesMessage(ANN, "library.reader-moved.v2", properties, body))
                .isTrue();
    }

    @Test
    void an_unknown_event_with_another_subject_stays_although_the_person_is_its_only_uuid() {
        library.publishes(MemberLeft.class, Reviewed.class).erasesSubjectOn(MemberLeft.class, Reviewed.class);
        var ofSeller = new BasicProperties.Builder()
                .headers(Map.of("cloudEvents:subject", Subjects.id("acme").toString()))
                .build();
        byte[] body = "{\"seller\":\"acme\",\"buyer\":\"%s\"}".formatted(ANN).getBytes(UTF_8);

        assertThat(scope().includesMessage(ANN, "library.unknown.v1", WireProperties.write(ofSeller), body))
                .isFalse();
    }

    @Test
    void the_subject_is_read_from_within_an_envelope_of_mass_transit() {
        library.publishes(MemberLeft.class, Reviewed.class).erasesSubjectOn(MemberLeft.class);
        var envelope = new BasicProperties.Builder()
                .contentType("application/vnd.masstransit+json")
                .build();
        byte[] body = """
                {"messageId": "%s", "message": {"member": "%s", "text": "Good"}}""".formatted(BOB, ANN).getBytes(UTF_8);

        assertThat(scope().includesMessage(ANN, "library.reviewed.v1", WireProperties.write(envelope), body))
                .isTrue();
    }

    @Test
    void an_event_from_the_handler_of_a_command_is_spared_in_the_service_that_owes_the_reply() {
        library.erasesSubjectOn(ReaderLeft.class, ReaderMoved.class);

        assertThat(isForSaga("loan library.book-lost")).isTrue();
        assertThat(isForSaga("loan post.delivered")).isFalse();
    }

    private boolean isForSaga(String awaited) {
        var properties = new BasicProperties.Builder()
                .headers(Map.of(CommandKeys.OF_CAUSE, ANN.toString(), CommandKeys.REPLIES_OF_CAUSE, awaited))
                .build();
        return new Erasures(library.contract().privacy())
                .isForSaga("log", "library.reader-moved.v2", new StoredMessage(properties, new byte[0]));
    }

    private boolean erasesAnn(String type, UUID member, Object text) {
        byte[] body =
                "{\"member\":\"%s\",\"text\":\"%s\"}".formatted(member, text).getBytes(UTF_8);
        return scope().includesMessage(ANN, type, WireProperties.write(new BasicProperties()), body);
    }

    private Privacy.Scope scope() {
        return library.contract().privacy().scope();
    }

    private boolean erases(Object subject, String type) {
        byte[] body = "{\"subject\":\"%s\",\"count\":17}".formatted(subject).getBytes(UTF_8);
        return scope().includesMessage(Subjects.id(subject), type, WireProperties.write(new BasicProperties()), body);
    }

    private boolean erasesLoan(String person, String id, String reader) {
        String data = "{\"id\":\"%s\",\"reader\":\"%s\"}".formatted(id, reader);
        return scope().includesSaga(Subjects.id(person), "loan", id, data);
    }
}
