package dev.warren.users.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.fixtures.Together;
import dev.warren.local.TestClient.Answer;
import dev.warren.local.internal.service.RunningService;
import dev.warren.users.Infrastructure;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two instances, asked in turn: nobody can tell them apart. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class IdempotentUsersIT {

    private static final String ADA = """
            {"name":"Ada Lovelace","email":"ada@example.org","creditLimit":{"amount":"100","currency":"EUR"}}""";

    private final AtomicInteger requests = new AtomicInteger();

    @AutoClose
    private final Infrastructure surroundings = new Infrastructure();

    private final List<RunningService> instances = Stream.generate(
                    () -> surroundings.startService(Map.of("messaging.retention.interval", "1s")))
            .limit(2)
            .toList();

    @Test
    void the_same_user_under_the_same_key_is_the_same_user() {
        String key = aKey();
        var first = post(ADA, key);
        // Same meaning, other spelling.
        var again = post("""
                { "creditLimit": {"currency": "EUR", "amount": "100.00"},
                  "email": "ada@example.org", "name": "Ada\\u0020Lovelace" }""", key);

        assertThat(first.status()).isEqualTo(201);
        assertThat(first.header("Idempotent-Replayed")).isNull();
        assertThat(again.status()).isEqualTo(201);
        assertThat(again.header("Idempotent-Replayed")).isEqualTo("true");
        assertThat(again.header("Location")).isEqualTo(first.header("Location")).isNotNull();
        assertThat(again.text()).isEqualTo(first.text());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"name\":\"Eve\",\"email\":\"ada@example.org\",\"creditLimit\":{\"amount\":\"100\",\"currency\":\"EUR\"}}",
                "{\"name\":\"Ada Lovelace\",\"email\":\"eve@example.org\",\"creditLimit\":{\"amount\":\"100\",\"currency\":\"EUR\"}}",
                "{\"name\":\"Ada Lovelace\",\"email\":\"ada@example.org\",\"creditLimit\":{\"amount\":\"100.01\",\"currency\":\"EUR\"}}",
                "{\"name\":\"Ada Lovelace\",\"email\":\"ada@example.org\",\"creditLimit\":{\"amount\":\"100\",\"currency\":\"USD\"}}"
            })
    void another_user_under_the_same_key_is_refused_and_changes_nothing(String other) {
        String key = aKey();
        post(ADA, key);
        long users = surroundings.count("accounts");

        var refused = post(other, key);

        assertThat(refused.problem(422, "IDEMPOTENCY_KEY_REUSED").path("field").asText())
                .isEqualTo("Idempotency-Key");
        assertThat(refused.text()).doesNotContainIgnoringCase("ada@", "lovelace");
        assertThat(surroundings.count("accounts")).isEqualTo(users);
    }

    @Test
    void without_a_key_the_same_user_again_is_another_user() {
        assertThat(post(ADA).id()).isNotEqualTo(post(ADA).id());
        assertThat(post(ADA, aKey()).id()).isNotEqualTo(post(ADA, aKey()).id());
    }

    @Test
    void a_race_of_fifty_under_one_key_has_one_winner_and_every_answer_is_its() {
        String key = aKey();
        long users = surroundings.count("accounts");

        var answers = Together.ask(50, i -> post(ADA, key));

        assertThat(answers).extracting(Answer::status).containsOnly(201);
        assertThat(answers.stream().map(Answer::id).distinct()).hasSize(1);
        assertThat(surroundings.count("accounts")).isEqualTo(users + 1);
        var user = UUID.fromString(answers.getFirst().id());
        await().until(() -> surroundings.eventsAbout(user).size() == 2);
    }

    @Test
    void a_race_of_different_users_under_one_key_has_one_winner_and_the_others_are_refused() {
        String key = aKey();
        long users = surroundings.count("accounts");

        var answers = Together.ask(20, i -> post(ADA.replace("ada@", "ada" + i % 2 + "@"), key));

        assertThat(answers).extracting(Answer::status).containsOnly(201, 422);
        assertThat(answers.stream()
                        .filter(answer -> answer.status() == 201)
                        .map(Answer::id)
                        .distinct())
                .hasSize(1);
        assertThat(surroundings.count("accounts")).isEqualTo(users + 1);
    }

    @Test
    void what_is_remembered_tells_nobody_who_it_was() {
        String key = "ada@example.org-" + UUID.randomUUID();
        post(ADA, key);

        assertThat(surroundings.count("registrations as r where r::text ~* 'lovelace|example'"))
                .isZero();
    }

    @Test
    void a_key_is_forgotten_when_it_is_old() {
        String key = aKey();
        var first = post(ADA, key);
        surroundings.run(
                "update registrations set registered_at = registered_at - interval '31 days' where user_id = '%s'"
                        .formatted(first.id()));

        await().until(() -> surroundings.count("registrations where user_id = '%s'".formatted(first.id())) == 0);

        assertThat(post(ADA, key).id()).isNotEqualTo(first.id());
        assertThat(surroundings.count("accounts where user_id = '%s'".formatted(first.id())))
                .isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "two words", "tab\there"})
    void a_malformed_key_is_400(String key) {
        refuses(post(ADA, key));
    }

    @Test
    void a_key_is_at_most_128_characters_long_and_given_once() {
        assertThat(post(ADA, "k".repeat(128)).status()).isEqualTo(201);
        refuses(post(ADA, "k".repeat(129)));
        refuses(post(ADA, "one", "other"));
        refuses(post(ADA, "same", "same"));
    }

    private void refuses(Answer answer) {
        assertThat(answer.problem(400, "INVALID_VALUE").path("field").asText()).isEqualTo("Idempotency-Key");
    }

    private Answer post(String body, String... keys) {
        var instance = instances.get(requests.getAndIncrement() % instances.size());
        var headers = Stream.of(keys).flatMap(key -> Stream.of("Idempotency-Key", key));
        return instance.client().post("/users", body, headers.toArray(String[]::new));
    }

    private static String aKey() {
        return UUID.randomUUID().toString();
    }
}
