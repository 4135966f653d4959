package dev.warren.console.internal;

import dev.warren.console.internal.Call.Route;
import dev.warren.internal.runtime.Search;
import dev.warren.internal.runtime.SearchIndex.Table;
import dev.warren.internal.runtime.WaitingMessage;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The search by subject, saga key, message id or correlation id. */
final class SearchRoutes {

    static final List<Route> ALL = List.of(
            new Route("GET search", call -> search(call, Table.values()), "q"),
            new Route("GET dead-letters/search", SearchRoutes::deadLetters, "q"));

    private record Found(
            List<DeadLetterRoutes.Listed> deadLetters,
            List<WaitingMessage> waiting,
            List<Search.Instance> sagas,
            List<String> warnings) {}

    private SearchRoutes() {}

    /** A page can poll this under load, because it does not touch the outbox. */
    private static Page<DeadLetterRoutes.Listed> deadLetters(Call call) throws SQLException {
        Found found = search(call, Table.DEAD_LETTERS);
        return new Page<>(found.deadLetters(), null, found.warnings());
    }

    private static Found search(Call call, Table... tables) throws SQLException {
        Search.Result result = call.operations().search().find(call.parameters().text("q"), List.of(tables));
        var warnings = new ArrayList<String>();
        if (!result.isComplete()) {
            warnings.add(Page.INDEXING);
        }
        if (result.more()) {
            warnings.add("There are more matches. At most %s of each kind are shown.".formatted(Search.MOST_FOUND));
        }
        var letters = call.operations().deadLetterGroups().find(result.deadLetters());
        return new Found(DeadLetterRoutes.withSubjects(call, letters), result.waiting(), result.sagas(), warnings);
    }
}
