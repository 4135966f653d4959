package dev.warren.notifications.mail;

import static dev.warren.events.CancellationReason.BY_CUSTOMER;
import static dev.warren.notifications.Fixtures.ADA;
import static dev.warren.notifications.Fixtures.ORDER;
import static dev.warren.notifications.Fixtures.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.CancellationReason;
import dev.warren.events.Channel;
import dev.warren.events.OrderEvent;
import dev.warren.events.OrderItem;
import dev.warren.notifications.Fixtures;
import dev.warren.notifications.domain.Notice;
import dev.warren.notifications.domain.Topic;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MailTextTest {

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "UNRECOGNIZED")
    void every_reason_of_a_cancellation_is_said_in_words(CancellationReason reason) {
        var notice = new Notice(
                Fixtures.CANCELLATION.id(),
                Fixtures.ORDER,
                Fixtures.ADA,
                Topic.ORDER_CANCELLED,
                Channel.EMAIL,
                Fixtures.TOTAL,
                reason);
        var text = MailTemplates.bundled().render(notice, "Ada", null);
        assertThat(text.plain())
                .containsPattern("is cancelled\\.( [A-Z][^.{\n]+\\.)+\n")
                .doesNotContain(reason.name());
        assertThat(text.html()).doesNotContain("{").doesNotContain(reason.name());
        assertThat(text.subject()).doesNotContain("\n");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "APPROVAL_.*")
    void a_cancellation_promises_only_a_refund_that_can_still_be_owed(CancellationReason reason) {
        var text = mailAbout(new OrderEvent.OrderCancelled(ORDER, ADA, TOTAL, reason));
        boolean mayBePaid = reason.name().matches("BY_.*|.*_TIMEOUT|UNRECOGNIZED");

        assertThat(List.of(text.plain(), text.html()))
                .allSatisfy(it -> assertThat(it)
                        .contains(mayBePaid ? "that you have not got back yet" : "You have not been charged")
                        .doesNotContain(mayBePaid ? "not been charged" : "refund"));
    }

    @Test
    void an_unknown_reason_is_left_out() {
        var text = mailAbout(new OrderEvent.OrderCancelled(ORDER, ADA, TOTAL, CancellationReason.UNRECOGNIZED, true));

        assertThat(text.plain()).containsPattern("Your order is cancelled\\. *\n");
    }

    @Test
    void an_abandoned_payment_is_not_reported_as_declined() {
        var text = mailAbout(new OrderEvent.OrderCancelled(ORDER, ADA, TOTAL, CancellationReason.PAYMENT_ABANDONED));

        assertThat(text.plain()).contains("could not be completed in time").doesNotContain("declined");
    }

    @Test
    void the_cancellation_of_a_free_order_promises_no_refund() {
        var cancelled = new OrderEvent.FreeOrderCancelled(ORDER, ADA, Money.parse("EUR 0"), BY_CUSTOMER);

        assertThat(mailAbout(cancelled).plain()).doesNotContain("refund");
    }

    @Test
    void the_confirmation_of_a_free_order_mentions_no_payment() {
        var notice = new Notice(
                Fixtures.CANCELLATION.id(),
                Fixtures.ORDER,
                Fixtures.ADA,
                Topic.ORDER_CONFIRMED,
                Channel.EMAIL,
                Fixtures.TOTAL.multipliedBy(0),
                null);

        assertThat(MailTemplates.bundled().render(notice, "Ada", null).plain())
                .contains("nothing to pay")
                .doesNotContain("payment");
    }

    @Test
    void only_a_customer_who_cancelled_is_told_that_they_asked_for_it() {
        var zero = Money.parse("JPY 0");

        assertThat(mailAbout(new OrderEvent.OrderCancelled(ORDER, ADA, TOTAL, BY_CUSTOMER))
                        .plain())
                .contains("You asked us");
        for (Object event : List.of(
                new OrderEvent.OrderCancelled(ORDER, ADA, TOTAL, BY_CUSTOMER, true),
                new OrderEvent.FreeOrderCancelled(ORDER, ADA, zero, BY_CUSTOMER, true))) {
            var text = mailAbout(event);
            assertThat(List.of(text.plain(), text.html()))
                    .allSatisfy(it -> assertThat(it)
                            .contains("Our staff made this change")
                            .doesNotContain("You asked"));
        }
    }

    @Test
    void a_confirmation_lists_the_items_as_text() {
        var items = List.of(
                new OrderItem("<b>{name}</b> 100%s", 1200, Money.parse("EUR 0.01")),
                new OrderItem("CUP", 1, Money.parse("EUR 30.50")));
        var sample = List.of(new OrderItem("SAMPLE", 2, Money.parse("EUR 0")));

        var text = mailAbout(new OrderEvent.OrderConfirmed(ORDER, ADA, TOTAL, items));

        assertThat(text.plain())
                .contains("\n1200 x <b>{name}</b> 100%s: EUR 12.00\n1 x CUP: EUR 30.50\nTotal: EUR 42.50");
        assertThat(text.html())
                .contains("1200 &times; &lt;b&gt;{name}&lt;/b&gt;", "EUR 30.50")
                .doesNotContain("<b>");
        assertThat(mailAbout(new OrderEvent.FreeOrderConfirmed(ORDER, ADA, sample, Money.parse("EUR 0"), "DE"))
                        .plain())
                .contains("2 x SAMPLE: EUR 0.00");
        assertThat(mailAbout(new OrderEvent.OrderConfirmed(ORDER, ADA, TOTAL)).plain())
                .contains(ORDER + "\nTotal: ");
    }

    private static MailText mailAbout(Object event) {
        return MailTemplates.bundled().render(Fixtures.noticeOf(event), "Ada", null);
    }

    @Test
    void a_template_that_asks_for_something_else_is_refused() {
        assertThatThrownBy(() -> TextTemplate.of("Hello {nam}", Set.of("name"))).hasMessageContaining("{nam}");
    }

    @Test
    void what_is_filled_in_is_not_filled_in_again() {
        var template = TextTemplate.of("{a}{b}-{a}", Set.of("a", "b"));
        assertThat(template.fill(Map.of("a", "{b}", "b", "x"))).isEqualTo("{b}x-{b}");
    }
}
