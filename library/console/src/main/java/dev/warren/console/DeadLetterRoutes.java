package dev.warren.console;

import static dev.warren.messaging.deadletters.DeadLetterGroups.MOST_COUNTED;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.DeadLetterGroups;
import dev.warren.messaging.deadletters.DeadLetterGroups.Member;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.deadletters.Edit;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.messaging.deadletters.Forecast;
import dev.warren.messaging.deadletters.RefusedException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The routes for dead letters. Several are selected by {@code group}, or else by {@code type} and {@code reason}. */
final class DeadLetterRoutes {

    static final Map<String, Call.Route> ALL = Map.ofEntries(
            Map.entry("GET dead-letters", DeadLetterRoutes::list),
            Map.entry("GET dead-letters/groups", DeadLetterRoutes::groups),
            Map.entry("GET dead-letters/redrives/{id}", call -> letters(call).findRedrive(call.id())),
            Map.entry("GET dead-letters/{id}", call -> view(call, letters(call).find(call.id()))),
            Map.entry("POST dead-letters/forecast", DeadLetterRoutes::forecastSeveral),
            Map.entry("POST dead-letters/redrive", DeadLetterRoutes::redriveSeveral),
            Map.entry("POST dead-letters/discard", DeadLetterRoutes::discardGroup),
            Map.entry("POST dead-letters/{id}/forecast", DeadLetterRoutes::forecast),
            Map.entry("POST dead-letters/{id}/redrive", DeadLetterRoutes::redrive),
            Map.entry("POST dead-letters/{id}/edit", DeadLetterRoutes::edit),
            Map.entry("POST dead-letters/{id}/discard", DeadLetterRoutes::discard));

    /** AMQP's limit for a property and for the name of a header. */
    private static final int LONGEST_NAME = 255;

    /** Without the index, each group on a page reads all parked dead letters. */
    private static final int MOST_WITHOUT_INDEX = 5_000;

    /** The key is a text, because JavaScript would round a number of 64 bits. */
    private record GroupView(
            String key,
            String handler,
            @Nullable String type,
            String reason,
            long count,
            boolean more,
            Instant lastFailedAt) {

        static GroupView of(DeadLetterGroups.Group it) {
            return new GroupView(
                    Long.toString(it.key()),
                    it.handler(),
                    it.type(),
                    it.reason(),
                    it.count(),
                    it.count() == MOST_COUNTED,
                    it.lastFailedAt());
        }
    }

    private record ForecastView(long matching, long handled, Map<String, Long> failing, long skipped, String summary) {

        static ForecastView of(Forecast it) {
            return new ForecastView(it.matching(), it.handled(), it.failing(), it.skipped(), it.toString());
        }
    }

    private DeadLetterRoutes() {}

    private static Page<Member> list(Call call) throws SQLException {
        int limit = call.parameters().limit();
        Optional<UUID> below = call.parameters().uuid("cursor");
        Optional<Long> group = call.parameters().number("group");
        List<Member> rows = group.isPresent()
                ? grouped(call).members(group.get(), below.orElse(null), limit + 1)
                : letters(call).list(filter(call), below, limit + 1).stream()
                        .map(Member::of)
                        .toList();
        return Page.of(rows, limit, Member::id);
    }

    private static Page<GroupView> groups(Call call) throws SQLException {
        int limit = call.parameters().limit();
        requireIndexIfLarge(call);
        var rows = grouped(call).list(call.parameters().number("cursor").orElse(Long.MAX_VALUE), limit + 1);
        return Page.of(rows.stream().map(GroupView::of).toList(), limit, last -> Long.parseLong(last.key()) - 1);
    }

    /** Otherwise each refresh of the page would start a query that occupies the database for minutes. */
    private static void requireIndexIfLarge(Call call) throws SQLException {
        long parked = letters(call).parked();
        if (parked > MOST_WITHOUT_INDEX && !call.operations().causeIndex().isReady()) {
            throw new Problem(
                    503,
                    "INDEX_NOT_READY",
                    ("Grouping %s dead letters requires the index %s, which is not ready. Try again in a minute."
                                    + " If the index cannot be built, the service's log explains why")
                            .formatted(parked, DeadLetterGroups.INDEX));
        }
    }

    /** A forecast is audited because it runs handlers, whose work outside the transaction is not rolled back. */
    private static ForecastView forecast(Call call) throws SQLException, InterruptedException {
        boolean force = force(call);
        DeadLetter letter = letters(call).find(call.id());
        if (letter.status() != DeadLetter.Status.PARKED) {
            throw new RefusedException(
                    RefusedException.Reason.NOT_PARKED,
                    "Dead letter %s is %s. Only a parked one has a forecast".formatted(letter.id(), letter.status()));
        }
        call.operations().log().record("FORECAST", "dead letter " + letter.id(), call.actor());
        return ForecastView.of(grouped(call).forecast(List.of(letter.id()), force));
    }

    private static ForecastView forecastSeveral(Call call) throws SQLException, InterruptedException {
        boolean force = force(call);
        Optional<Long> group = call.parameters().number("group");
        Filter filter = filter(call);
        call.operations().log().record("FORECAST", "dead letters", call.actor());
        return ForecastView.of(
                group.isPresent()
                        ? grouped(call).forecast(grouped(call).oldest(group.get(), MOST_COUNTED), force)
                        : letters(call).forecast(filter, force));
    }

    private static DeadLetterView redrive(Call call) throws SQLException {
        return view(call, letters(call).redrive(call.id(), force(call), call.actor()));
    }

    private static Object redriveSeveral(Call call) throws SQLException {
        Optional<Long> group = call.parameters().number("group");
        return group.isPresent()
                ? grouped(call).redrive(group.get(), force(call), call.actor())
                : letters(call).redrive(filter(call), force(call), call.actor());
    }

    private static DeadLetterView discard(Call call) throws SQLException {
        return view(call, letters(call).discard(call.id(), call.parameters().text("reason"), call.actor()));
    }

    private static Object discardGroup(Call call) throws SQLException {
        String reason = call.parameters().text("reason");
        long group = Parameters.required("group", call.parameters().number("group"));
        int discarded = 0;
        for (UUID id : grouped(call).oldest(group, MOST_COUNTED)) {
            try {
                letters(call).discard(id, reason, call.actor());
                discarded++;
            } catch (RefusedException e) {
                // Another operator has dealt with this one in the meantime, so it is not counted.
                if (e.reason() != RefusedException.Reason.NOT_PARKED) {
                    throw e;
                }
            }
        }
        return Map.of("discarded", discarded);
    }

    private static DeadLetterView edit(Call call) throws SQLException {
        Parameters given = call.parameters();
        Map<String, String> headers = given.texts("headers");
        headers.keySet().forEach(name -> fitting("A header's name", name));
        var edit = new Edit(
                Parameters.required("version", given.between("version", 1, Integer.MAX_VALUE)),
                given.content("body").map(body -> body.getBytes(UTF_8)),
                given.optional("messageId").map(it -> fitting("messageId", it)),
                given.optional("type").map(it -> fitting("type", it)),
                given.optional("contentType").map(it -> fitting("contentType", it)),
                headers);
        return view(call, letters(call).edit(call.id(), edit, call.actor()));
    }

    private static String fitting(String what, String text) {
        int bytes = text.getBytes(UTF_8).length;
        if (bytes > LONGEST_NAME) {
            throw Problem.invalid("%s must have at most %s bytes but had %s".formatted(what, LONGEST_NAME, bytes));
        }
        return text;
    }

    private static DeadLetterView view(Call call, DeadLetter letter) throws SQLException {
        return DeadLetterView.of(letter, letters(call).auditLog(letter.id()));
    }

    private static Filter filter(Call call) {
        Parameters given = call.parameters();
        return new Filter(
                given.constant("status", DeadLetter.Status.class), given.optional("type"), given.optional("reason"));
    }

    private static boolean force(Call call) {
        return call.parameters().flag("force");
    }

    private static DeadLetters letters(Call call) {
        return call.warren().deadLetters();
    }

    private static DeadLetterGroups grouped(Call call) {
        return call.operations().deadLetterGroups();
    }
}
