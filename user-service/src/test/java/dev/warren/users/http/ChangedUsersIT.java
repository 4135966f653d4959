package dev.warren.users.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.fixtures.Revalidation;
import dev.warren.fixtures.Together;
import dev.warren.local.TestClient;
import dev.warren.local.TestClient.Answer;
import dev.warren.local.internal.service.RunningService;
import dev.warren.users.Fixtures;
import dev.warren.users.Infrastructure;
import dev.warren.users.storage.Notes;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Users after their registration: what may be changed about them, and what is told of it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ChangedUsersIT {

    private static final String ADA = """
            {"name":"Ada Lovelace","email":"ada@example.org","creditLimit":{"amount":"100","currency":"EUR"}}""";

    @AutoClose
    private final Infrastructure surroundings = new Infrastructure();

    private final RunningService service = surroundings.startService();
    private final TestClient client = service.client();
    private final ObjectMapper json = new ObjectMapper();

    @Test
    void a_user_who_moves_is_answered_with_the_new_address_and_told_of() throws Exception {
        UserId ada = register();

        var changed = client.send("PATCH", "/users/" + ada, "{\"email\":\"king@example.org\"}");

        var user = changed.json(200);
        assertThat(user.get("name").asText()).isEqualTo("Ada Lovelace");
        assertThat(user.get("email").asText()).isEqualTo("king@example.org");
        assertThat(get(ada).json()).isEqualTo(user);
        surroundings.awaitEvents(
                ada.value(), "user.registered.v1 1", "user.credit-limit-changed.v1 2", "user.updated.v1 3");
    }

    @Test
    void a_note_is_accepted_only_on_an_order_of_that_user() throws Exception {
        UserId buyer = register();
        UserId other = register();
        OrderId order = placedBy(buyer);

        addNote(other, order).problem(404, "NOT_FOUND");
        addNote(buyer, Infrastructure.newOrder()).problem(404, "NOT_FOUND");
        addNote(buyer, order).json(201);

        assertThat(notesOf(buyer)).containsExactly(order.toString());
        assertThat(notesOf(other)).isEmpty();
    }

    @Test
    void a_stored_note_under_another_user_is_erased_with_the_owner_of_its_order() throws Exception {
        UserId buyer = register();
        UserId other = register();
        var note = new Notes.Note(UUID.randomUUID(), placedBy(buyer).value(), "Moved house", "support", Instant.now());
        service.bean(Notes.class).add(other.value(), note, null);
        assertThat(notesOf(other)).hasSize(1);

        client.send("DELETE", "/users/" + buyer + "?force=true", "");

        await().until(() -> notesOf(other).isEmpty());
    }

    @Test
    void a_free_order_accepts_notes_whether_it_is_confirmed_or_cancelled() throws Exception {
        UserId buyer = register();
        OrderId confirmed = Infrastructure.newOrder();
        OrderId cancelled = Infrastructure.newOrder();

        surroundings.confirm(confirmed, buyer, Fixtures.NOTHING);
        surroundings.cancel(cancelled, buyer, Fixtures.NOTHING);

        for (OrderId order : List.of(confirmed, cancelled)) {
            await().until(() -> addNote(buyer, order).status() == 201);
        }
    }

    @Test
    void requests_with_one_idempotency_key_add_one_note() throws Exception {
        UserId buyer = register();
        OrderId order = placedBy(buyer);
        String[] key = {"Idempotency-Key", UUID.randomUUID().toString()};

        var answers = Together.ask(8, i -> addNote(buyer, order, key));

        assertThat(answers.stream().map(it -> it.json(201)).distinct()).hasSize(1);
        assertThat(answers)
                .filteredOn(it -> it.header("Idempotent-Replayed") == null)
                .hasSize(1);
        addNote(buyer, placedBy(buyer), key).problem(422, "IDEMPOTENCY_KEY_REUSED");
        client.post("/users/" + buyer + "/notes", "{\"orderId\":\"%s\",\"text\":\"Other\"}".formatted(order), key)
                .problem(422, "IDEMPOTENCY_KEY_REUSED");
        assertThat(notesOf(buyer)).hasSize(1);

        client.send("DELETE", "/users/" + buyer + "?force=true", "");
        addNote(buyer, order, key).problem(404, "NOT_FOUND");
    }

    private OrderId placedBy(UserId user) throws Exception {
        OrderId order = Infrastructure.newOrder();
        surroundings.place(order, user, Fixtures.TOTAL);
        await().until(() -> surroundings.eventsAbout(order.value()).size() == 1);
        return order;
    }

    private TestClient.Answer addNote(UserId user, OrderId order, String... headers) {
        return client.post(
                "/users/" + user + "/notes", "{\"orderId\":\"%s\",\"text\":\"Wrong size\"}".formatted(order), headers);
    }

    private List<String> notesOf(UserId user) {
        return client.get("/users/" + user + "/notes").json(200).findValuesAsText("orderId");
    }

    @Test
    void what_changes_nothing_is_answered_and_not_told_of() throws Exception {
        UserId ada = register();

        var same = client.send("PATCH", "/users/" + ada, "{\"name\":\"Ada Lovelace\"}");
        var other = client.send("PUT", "/users/" + ada + "/credit-limit", "{\"amount\":\"7\",\"currency\":\"EUR\"}");

        assertThat(same.status()).isEqualTo(200);
        assertThat(other.status()).as(other.text()).isEqualTo(200);
        surroundings.awaitEvents(
                ada.value(),
                "user.registered.v1 1",
                "user.credit-limit-changed.v1 2",
                "user.credit-limit-changed.v1 3");
    }

    @Test
    void a_limit_below_what_is_reserved_grants_nothing_more() throws Exception {
        UserId ada = register();
        OrderId order = Infrastructure.newOrder();
        surroundings.place(order, ada, Fixtures.TOTAL);
        await().until(() -> surroundings.eventsAbout(order.value()).size() == 1);

        var lowered =
                client.send("PUT", "/users/" + ada + "/credit-limit", "{\"amount\":\"10.00\",\"currency\":\"EUR\"}");

        assertThat(lowered.json().get("credit")).isEqualTo(json.readTree("""
                {"limit":{"amount":"10.00","currency":"EUR"},
                 "reserved":{"amount":"42.50","currency":"EUR"},
                 "available":{"amount":"0.00","currency":"EUR"}}"""));
        OrderId next = Infrastructure.newOrder();
        surroundings.place(next, ada, Fixtures.euros("0.01"));
        surroundings.awaitEvents(next.value(), "user.credit-refused.v1 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
            PATCH |               | {}                                  | MISSING_FIELD |
            PATCH |               |                                     | MISSING_BODY  |
            PATCH |               | null                                | MISSING_BODY  |
            PATCH |               | []                                  | WRONG_TYPE    |
            PATCH |               | {"name":null}                       | MISSING_FIELD | name
            PATCH |               | {"name":"Bobby","email":null}       | MISSING_FIELD | email
            PATCH |               | {"name":" "}                        | INVALID_VALUE | name
            PATCH |               | {"email":"bobby"}                   | INVALID_VALUE | email
            PATCH |               | {"email":"bôbby@example.org"}       | INVALID_VALUE | email
            PATCH |               | {"name":7}                          | WRONG_TYPE    | name
            PATCH |               | {"id":"7"}                          | UNKNOWN_FIELD | id
            PATCH |               | {"creditLimit":{}}                  | UNKNOWN_FIELD | creditLimit
            PUT   | /credit-limit | {}                                  | MISSING_FIELD | amount
            PUT   | /credit-limit | null                                | MISSING_BODY  |
            PUT   | /credit-limit | {"amount":"1"}                      | MISSING_FIELD | currency
            PUT   | /credit-limit | {"amount":1,"currency":"EUR"}       | WRONG_TYPE    | amount
            PUT   | /credit-limit | {"amount":"-1","currency":"EUR"}    | INVALID_VALUE | amount
            PUT   | /credit-limit | {"amount":"1.001","currency":"EUR"} | INVALID_VALUE | amount
            PUT   | /credit-limit | {"amount":"1","currency":"EUR","x":1} | UNKNOWN_FIELD | x""")
    void a_change_that_is_wrong_is_400_and_changes_nothing(
            String method, String path, String body, String code, String field) throws Exception {
        UserId ada = register();
        var before = get(ada).text();

        var refused = client.send(method, "/users/" + ada + (path == null ? "" : path), body == null ? "" : body);

        var problem = refused.problem(400, code);
        assertThat(problem.path("field").asText("")).as(refused.text()).isEqualTo(field == null ? "" : field);
        assertThat(refused.text()).doesNotContainIgnoringCase("bobby");
        assertThat(get(ada).text()).isEqualTo(before);
    }

    @Test
    void what_was_seen_already_is_not_sent_again_and_what_has_changed_is_not_overwritten() throws Exception {
        UserId ada = register();
        String seen = get(ada).header("ETag");

        assertThat(Revalidation.violations(client, "/users/" + ada)).isEmpty();

        var changed = client.send("PATCH", "/users/" + ada, "{\"name\":\"Ada King\"}", "If-Match", seen);
        assertThat(changed.status()).as(changed.text()).isEqualTo(200);
        assertThat(changed.header("ETag")).isEqualTo(get(ada).header("ETag"));
        assertThat(client.send("GET", "/users/" + ada, "", "If-None-Match", seen)
                        .status())
                .isEqualTo(200);

        var late = client.send("PATCH", "/users/" + ada, "{\"name\":\"Ada Byron\"}", "If-Match", seen);
        late.problem(412, "PRECONDITION_FAILED");
        assertThat(get(ada).text()).contains("Ada King");
    }

    @Test
    void whoever_is_erased_is_gone_for_everybody_and_told_of() throws Exception {
        UserId ada = register();

        for (int time = 0; time < 2; time++) {
            var erased = client.send("DELETE", "/users/" + ada + "?force=true", "");
            assertThat(erased.status()).as(erased.text()).isEqualTo(202);
        }

        assertThat(get(ada).status()).isEqualTo(410);
        assertThat(get(ada).json().get("code").asText()).isEqualTo("GONE");
        assertThat(client.send("PATCH", "/users/" + ada, "{\"name\":\"Ada King\"}")
                        .status())
                .isEqualTo(410);
        assertThat(client.send("GET", "/users?limit=200", "").text()).doesNotContain(ada.toString());
        surroundings.awaitEvents(
                ada.value(), "user.registered.v1 1", "user.credit-limit-changed.v1 2", "user.erased.v1 3");
    }

    @Test
    void whoever_is_erased_is_not_registered_again_by_a_late_retry() throws Exception {
        String key = UUID.randomUUID().toString();
        var registered = client.send("POST", "/users", ADA, "Idempotency-Key", key);
        UserId ada = UserId.parse(registered.id());
        client.send("DELETE", "/users/" + ada + "?force=true", "");

        for (String body : List.of(ADA, ADA.replace("Ada", "Eve"))) {
            var late = client.send("POST", "/users", body, "Idempotency-Key", key);
            assertThat(late.status()).as(late.text()).isEqualTo(410);
            assertThat(late.text()).doesNotContainIgnoringCase("lovelace");
        }
    }

    private UserId register() throws Exception {
        return UserId.parse(client.post("/users", ADA).id());
    }

    private Answer get(UserId user) {
        return client.get("/users/" + user);
    }
}
