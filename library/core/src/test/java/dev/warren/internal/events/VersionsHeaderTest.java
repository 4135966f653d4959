package dev.warren.internal.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class VersionsHeaderTest {

    private static Message event(String type, String subject) {
        return event(type, subject, "{}");
    }

    private static Message event(String type, String subject, String json) {
        var properties = new BasicProperties.Builder().type(type).headers(Map.of("cloudEvents:subject", subject));
        return new Message(UUID.randomUUID(), "order.events", type, properties.build(), json.getBytes(UTF_8));
    }

    private static Message v1(String json) {
        return event("order.placed.v1", "table", json.replace('\'', '"'));
    }

    private static Message v2(String json) {
        return event("order.placed.v2", "table", json.replace('\'', '"'));
    }

    private static boolean arePaired(Message... sent) {
        return VersionsHeader.of(List.of(sent)).contains(VersionsHeader.PAIRED);
    }

    @Test
    void events_that_differ_in_a_shared_field_are_not_paired() {
        assertThat(arePaired(v1("{'dish':'pasta'}"), v2("{'dish':'cocktail','count':1}")))
                .isFalse();
        assertThat(arePaired(v1("{'dish':null}"), v2("{'dish':'cocktail'}"))).isFalse();
        assertThat(arePaired(v1("{'items':[{'sku':1}]}"), v2("{'items':[{'sku':2}]}")))
                .isFalse();
        assertThat(arePaired(v1("{'items':[1]}"), v2("{'items':[1,2]}"))).isFalse();
    }

    @Test
    void a_version_may_add_drop_or_retype_a_field() {
        assertThat(arePaired(
                        v1("{'fax':'1','price':1250,'rate':0.5,'pay':'card','items':[{'sku':1}]}"),
                        v2("{'mail':'a','price':12.50,'rate':0.50,'pay':{},'items':[{'sku':1,'tax':7}]}")))
                .isTrue();
    }

    @Test
    void null_agrees_with_an_empty_value_and_a_text_with_another_case() {
        assertThat(arePaired(
                        v1("{'items':null,'note':'','fax':null,'state':'paid'}"),
                        v2("{'items':[],'note':null,'fax':null,'state':'PAID'}")))
                .isTrue();
    }

    @Test
    void timestamps_agree_within_a_few_seconds() {
        Message first = v1("{'at':'2027-01-10T10:00:00.123456Z'}");

        assertThat(arePaired(first, v2("{'at':'2027-01-10T11:00:01+01:00'}"))).isTrue();
        assertThat(arePaired(first, v2("{'at':'2027-01-10T10:00:01'}"))).isTrue();
        assertThat(arePaired(first, v2("{'at':'2027-01-10T10:01:00Z'}"))).isFalse();
        assertThat(arePaired(first, v2("{'at':'2027-01-10Tea'}"))).isFalse();
    }

    @Test
    void each_event_needs_its_own_counterpart_in_any_order() {
        assertThat(arePaired(v1("{'seat':1}"), v1("{'seat':2}"), v2("{'seat':2}"), v2("{'seat':1}")))
                .isTrue();
        assertThat(arePaired(v1("{'seat':1}"), v1("{'seat':1}"), v2("{'seat':1}"), v2("{'seat':2}")))
                .isFalse();
    }

    @Test
    void only_the_versions_of_one_event_about_one_subject_name_each_other() {
        var decided = List.of(
                event("order.placed.v2", "chair"),
                event("order.placed.v1", "chair"),
                event("order.placed.v2", "table"),
                event("order.paid.v1", "chair"));

        var both = List.of("order.placed.v1", "order.placed.v2");
        assertThat(VersionsHeader.addToAll(decided))
                .map(it -> VersionsHeader.read(it.properties()))
                .containsExactly(both, both, List.of(), List.of());
    }

    @Test
    void versions_are_paired_only_if_each_is_sent_equally_often() {
        var decided = List.of(
                event("order.placed.v1", "even"),
                event("order.placed.v2", "even"),
                event("order.placed.v1", "uneven"),
                event("order.placed.v2", "uneven"),
                event("order.placed.v2", "uneven"));

        assertThat(VersionsHeader.addToAll(decided))
                .map(it -> VersionsHeader.isPaired(it.properties()))
                .containsExactly(true, true, false, false, false);
    }
}
