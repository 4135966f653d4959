package dev.warren;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.messaging.Privacy;
import dev.warren.messaging.events.Subjects;
import dev.warren.messaging.outbox.WireProperties;
import dev.warren.saga.SagaDefinition;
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
    void a_number_in_a_text_erases_only_the_events_that_name_the_person_in_any_version() {
        library.erasesSubjectOn(ReaderLeft.class);

        assertThat(erases("17", "library.reader-moved.v1")).isTrue();
        assertThat(erases("17", "library.book-lost.v1")).isFalse();
        assertThat(erases("17", "library.unknown.v1")).isFalse();
    }

    @Test
    void other_ids_erase_everything_that_has_them() {
        library.saga(LOAN).erasesSubjectOn(ReaderLeft.class);

        assertThat(erases("ada17@example.com", "library.book-lost.v1")).isTrue();
        assertThat(erases(UUID.randomUUID(), "library.book-lost.v1")).isTrue();
        assertThat(erasesLoan("ada17@example.com", "ada17@example.com", "17")).isTrue();
        assertThat(erasesLoan("17", "17", "17")).isFalse();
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
        library.saga(LOAN.erasedWith(Loan::reader)).erasesSubjectOn(ReaderLeft.class);

        assertThat(erasesLoan("17", "3", "17")).isTrue();
        assertThat(erasesLoan("17", "17", "17")).isTrue();
        assertThat(erasesLoan("17", "17", "3")).isFalse();
    }

    @Test
    void a_number_of_unknown_meaning_and_an_unknown_class_are_refused() {
        assertThatThrownBy(library.erasesSubjectOn(CardClosed.class)::start)
                .hasMessageContaining("library.book-lost.v1")
                .hasMessageContaining("erasesSubjectOn(CardClosed.class, …)");
        assertThatThrownBy(library.erasesSubjectOn(CardClosed.class, Loan.class)::start)
                .hasMessageContaining("Loan is passed to erasesSubjectOn");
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
