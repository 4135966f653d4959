package dev.warren.conformance;

import dev.warren.Warren;
import dev.warren.conformance.Combination.Broker;
import dev.warren.conformance.Combination.Database;
import dev.warren.conformance.Combination.Driver;
import dev.warren.conformance.Combination.Fault;
import dev.warren.conformance.Workload.Round;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares what happened with what the application committed, and knows which refusals and reports are true. */
record Checker(Combination combination, DatabaseSetup database, BrokerSetup broker, Path mail) {

    /** A parked event counts only if it is whole and has the true reason. */
    private static final String ACTUAL = """
            with parked as (
                select substring(json from '"id":"(.{36})"')::uuid as id, reason,
                    length(substring(json from '"text":"(x*)"}')) as length
                from dead_letters, encode(body, 'escape') as json where status = 'PARKED'),
            actual as (
                select id, effect from effects
                union all
                select id::uuid, 'mail' from unnest(?::text[]) as id
                union all
                select id, case
                    when strpos(reason, '%s') > 0 then 'dead letter'
                    when reason ~ 'rejected by' then substring(reason from 'rejected by [A-Z_]+')
                    when ? and reason ~* 'size|too large' and length > %s then 'document of ' || length
                    else 'dead letter: ' || reason end
                from parked)
            """.formatted(Shop.POISON, Brokers.SMALL_MESSAGE_LIMIT);

    private static final String MISSING = ACTUAL + """
            select count(*) || ' x missing: ' || effect from expected
            where round = ? and (id, effect) not in (select * from actual) group by effect""";

    private static final String SURPLUS = ACTUAL + """
            select count(*) || ' x not expected: ' || effect from actual
            where (id, effect) not in (select id, effect from expected) group by effect
            union all
            select distinct 'repeated: ' || effect from actual group by id, effect having count(*) > 1""";

    /** A booking that overtakes a lost one is out of order too. */
    private static final String OUT_OF_ORDER = """
            select 'booking ' || number || ' was handled after ' || before
            from (select number, lag(number, 1, -1) over (partition by account order by position) as before
                from effects where account is not null) as bookings
            where number not in (before, before + 1)""";

    private static final String LEFT_OVER = """
            select 'rows are left in outbox' from outbox
            union select 'rows are left in held_events' from held_events""";

    /** Returns the words, as a pattern, with which Warren may refuse to start. */
    Optional<String> trueRefusal(boolean ordered) {
        if (combination.database() == Database.PGBOUNCER && combination.driver() == Driver.CURRENT_SCHEMA) {
            return Optional.of("unsupported startup parameter: search_path");
        }
        if (ordered && !combination.isolation().equals("read committed")) {
            return Optional.of("(?is)(?=.*ordered)(?=.*read committed).*" + combination.isolation());
        }
        return Optional.empty();
    }

    /**
     * Returns the report of a policy by which the broker drops waiting messages, which no client can prevent. Messages
     * wait only during a fault, so it explains no other loss.
     */
    Optional<String> reportedLoss(Warren warren, Round round) {
        boolean drops = combination.broker() == Broker.MESSAGE_TTL || combination.broker() == Broker.LENGTH_LIMIT;
        if (!drops || round != Round.DURING_FAULT || combination.fault() == Fault.NO_FAULT) {
            return Optional.empty();
        }
        // The code of the finding is the name of the value.
        return Stream.of(String.valueOf(warren.health().get("policies")).split("; "))
                .filter(it -> it.startsWith(combination.broker() + ":"))
                .findFirst();
    }

    List<String> missing(Round round) throws SQLException, IOException {
        return database.select(MISSING, mails(), limitsMessages(), round.name());
    }

    /** Returns what no report excuses. */
    List<String> violations(boolean ordered) throws SQLException, IOException {
        var violations = new ArrayList<>(database.select(SURPLUS, mails(), limitsMessages()));
        // A non-transactional handler is called again if its completion could not be recorded.
        if (combination.fault() != Fault.NO_FAULT) {
            violations.remove("repeated: mail");
        }
        if (ordered) {
            violations.addAll(database.select(OUT_OF_ORDER));
        }
        violations.addAll(broker.damageToNeighbour());
        return violations;
    }

    /** @param lossy ordered events may wait behind one that the broker has dropped */
    List<String> leftOver(boolean lossy) throws SQLException, IOException {
        var left = new ArrayList<>(database.select(LEFT_OVER));
        left.removeIf(it -> lossy && it.endsWith("held_events"));
        left.addAll(broker.backlog());
        return left;
    }

    /** Returns where health is wrong about a service that has finished its work. */
    List<String> wrongHealth(Warren warren, boolean lossy) throws SQLException {
        var expected = new HashMap<>(Map.of("database", "up", "broker", "up", "consuming", "yes"));
        expected.put(
                "deadLetters",
                database.select("select count(*) from dead_letters where status = 'PARKED'")
                        .getFirst());
        if (!lossy) {
            expected.put("progress", "up");
            expected.put("gap", "null");
        }
        Map<String, Object> health = warren.health();
        var wrong = new ArrayList<String>();
        expected.forEach((key, value) -> {
            if (!value.equals(String.valueOf(health.get(key)))) {
                wrong.add("health has %s=%s instead of %s".formatted(key, health.get(key), value));
            }
        });
        if (!warren.isReady()) {
            wrong.add("the service is not ready");
        }
        return wrong;
    }

    /** Returns the reason with which Warren has parked an event that is too large for the broker. */
    Optional<String> reportedSize() throws SQLException {
        return database
                .select("select reason from dead_letters where length(body) > ?", Brokers.SMALL_MESSAGE_LIMIT)
                .stream()
                .findFirst();
    }

    private boolean limitsMessages() {
        return combination.broker() == Broker.SMALL_MESSAGES;
    }

    private Sql.Values mails() throws IOException {
        // The last line may be incomplete.
        return Sql.array(
                "text",
                Files.readString(mail).lines().filter(it -> it.length() == 36).toList(),
                it -> it);
    }
}
