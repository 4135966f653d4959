package dev.warren;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.UUID;
import org.junit.jupiter.api.Test;

class OrderedSubjectsTest {

    record AccountId(UUID value) {}

    record CardId(UUID value) {}

    record Iban(String value) {
        @Override
        public String toString() {
            return value;
        }
    }

    @Event(value = "account.opened.v1", ordered = true, subject = "id")
    record Opened(UUID id) {}

    @Event(value = "account.noted.v1", ordered = true)
    record Noted(String number) {}

    @Event(value = "account.closed.v1", ordered = true)
    record Closed(AccountId closed) {}

    @Event(value = "payment.booked.v1", ordered = true, subject = "accountId")
    record Booked(String accountId) {}

    @Event(value = "account.frozen.v1", ordered = true, subject = "accountUuid")
    record Frozen(String account) {
        public UUID accountUuid() {
            return UUID.fromString(account);
        }
    }

    @Event(value = "account.counted.v1", ordered = true)
    record Counted(long number) {}

    @Event(value = "account.linked.v1", ordered = true)
    record Linked(Iban iban) {}

    @Event(value = "account.card-issued.v1", ordered = true)
    record CardIssued(CardId card) {}

    @Event(value = "account.branch-moved.v1", ordered = true, subject = "branch")
    record BranchMoved(String branch) {}

    @Event(value = "stock.taken.v1", ordered = true)
    record StockTaken(String id) {}

    @Event("account.viewed.v1")
    record Viewed(String account) {}

    @Test
    void types_in_which_one_id_is_two_subjects_are_refused_with_the_remedy() {
        assertThatThrownBy(Warren.service("bank").publishes(Opened.class, Noted.class)::start)
                .hasMessageContainingAll("Opened is ordered by UUID id", "String number", "subject = \"number\"");
        assertRefused(Opened.class, Closed.class);
        assertRefused(Noted.class, Closed.class);
    }

    @Test
    void properties_with_the_name_of_one_entity_are_refused_also_if_they_are_named_or_have_two_prefixes() {
        assertRefused(Opened.class, Booked.class);
    }

    @Test
    void types_that_give_an_id_the_same_subject_are_accepted() {
        assertAccepted(Opened.class, Frozen.class);
        assertAccepted(Noted.class, Counted.class, Linked.class);
    }

    @Test
    void subjects_of_different_things_and_unordered_events_are_accepted() {
        assertAccepted(Opened.class, Counted.class);
        assertAccepted(Closed.class, CardIssued.class);
        assertAccepted(Opened.class, BranchMoved.class, StockTaken.class, Viewed.class);
    }

    private static void assertRefused(Class<?>... events) {
        assertThatThrownBy(Warren.service("bank").publishes(events)::participant)
                .hasMessageContaining("could overtake each other");
    }

    private static void assertAccepted(Class<?>... events) {
        assertThatCode(Warren.service("bank").publishes(events)::participant).doesNotThrowAnyException();
    }
}
