package dev.warren.orders.support;

import dev.warren.edge.paging.Page;
import dev.warren.edge.paging.PageRequest;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.events.ApprovalEvent;
import dev.warren.events.Catalogue;
import dev.warren.events.EventContract;
import dev.warren.events.NotificationId;
import dev.warren.events.OrderId;
import dev.warren.events.RequestType;
import dev.warren.events.Search;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.requests.Format;
import dev.warren.messaging.requests.Requests;
import dev.warren.orders.saga.Order;
import dev.warren.orders.storage.Orders;
import dev.warren.orders.storage.Orders.Condition;
import io.micronaut.http.HttpStatus;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds orders by whatever a customer knows of them, each way by an index. Blocks on the database and on other services; thread-safe. */
@Singleton
public final class Finding {
    private static final Logger LOG = LoggerFactory.getLogger(Finding.class);
    private static final Pattern SHORT_WORD = Pattern.compile("\\p{Alnum}{1,7}");
    private static final Duration ANSWER = Duration.ofSeconds(3);
    private static final int MOST_IDS = 10_000;
    private static final int INDEXED_DIGITS = 8;

    /** The newest of each value, by its own range of the index: a page costs the same whether a value has one order or a million. */
    private static final String NEWEST_OF_EACH = """
            id = any(array(select found.id from unnest(?) as wanted, lateral (
                select id from orders where (%1$s, id) < (wanted, ?) and %1$s >= wanted and (%2$s) order by %1$s desc, id desc limit ?) found))""";

    private final Orders orders;
    private final Requests requests;
    private final Searches searches;

    Finding(Orders orders, Requests requests, Searches searches) {
        this.orders = orders;
        this.requests = requests;
        this.searches = searches;
    }

    /**
     * Searches, and records the result in the audit log. Customers choose the references of their orders, so matches by
     * reference only fill the room that the other meanings of the text leave on the first page.
     *
     * @param zone the time zone of a date in the text
     */
    public Page<Order> find(String text, ZoneId zone, Condition filter, PageRequest page, Caller caller)
            throws SQLException {
        List<Order> referenced = referenced(text, filter, page);
        var byReference = new Matches(
                "OrderReference", Page.of(referenced, page, it -> it.id().value()));
        List<Clue> clues;
        try {
            clues = Clue.of(text);
        } catch (ProblemException invalid) {
            // A reference such as 2026-17-42 looks like an invalid date.
            if (referenced.isEmpty()) {
                throw invalid;
            }
            return audit(byReference, caller);
        }
        Matches others = byClues(clues, text, zone, filter, page);
        if (others.page().items().isEmpty() && !referenced.isEmpty()) {
            return audit(byReference, caller);
        }
        return audit(page.after().isEmpty() ? others.filledWith(referenced, page.limit()) : others, caller);
    }

    /** People write the reference 10042 as #10042. */
    private List<Order> referenced(String text, Condition filter, PageRequest page) throws SQLException {
        var found = new ArrayList<Order>();
        for (String reference : new HashSet<>(List.of(text, text.strip().replaceFirst("^# ?", "")))) {
            if (reference.matches(ApprovalEvent.REFERENCE)) {
                found.addAll(orders.pageOfReference(reference, filter, page.after(), page.limit() + 1));
            }
        }
        found.sort(Comparator.comparing((Order it) -> it.id().toString()).reversed());
        return found;
    }

    /** @param kind the first meaning of the text that has matches, for the audit log */
    private record Matches(String kind, Page<Order> page) {

        Matches filledWith(List<Order> more, int limit) {
            List<OrderId> shown = page.items().stream().map(Order::id).toList();
            var all = Stream.concat(page.items().stream(), more.stream().filter(it -> !shown.contains(it.id())));
            return new Matches(kind, new Page<>(all.limit(limit).toList(), page.nextCursor()));
        }
    }

    private Page<Order> audit(Matches matches, Caller caller) throws SQLException {
        searches.add(caller.name(), matches.kind(), matches.page().items());
        return matches.page();
    }

    private Matches byClues(List<Clue> clues, String text, ZoneId zone, Condition filter, PageRequest page)
            throws SQLException {
        Clue likeliest = clues.getFirst();
        Clue matched = likeliest;
        var ids = new ArrayList<UUID>();
        ProblemException failure = null;
        for (Clue clue : clues) {
            // Other services are asked about a less likely meaning only if the matches so far may be a coincidence.
            boolean isRemote = clue instanceof Clue.Person || clue instanceof Clue.Reference;
            if (isRemote && !ids.isEmpty() && !SHORT_WORD.matcher(text.strip()).matches()) {
                break;
            }
            try {
                boolean isFirstMatch = ids.isEmpty();
                if (ids.addAll(matching(clue, zone, filter, page)) && isFirstMatch) {
                    matched = clue;
                }
            } catch (ProblemException e) {
                // A search by id, amount or date must work while other services are down, however many users match.
                LOG.info(
                        "A search omits the matches of type {}: {}",
                        clue.getClass().getSimpleName(),
                        e.getMessage());
                failure = clue.equals(likeliest) ? e : failure;
            }
        }
        if (failure != null && (ids.isEmpty() || likeliest instanceof Clue.Person)) {
            throw failure;
        }
        var shown = Page.of(
                orders.page(among(ids), page.after(), page.limit() + 1),
                page,
                it -> it.id().value());
        return new Matches(matched.getClass().getSimpleName(), shown);
    }

    /** Returns the users that a text can mean. If it is an id, that need not be a user's. */
    public List<UUID> users(String text) {
        return switch (Clue.of(text).getFirst()) {
            case Clue.Id it -> List.of(it.id());
            case Clue.Person it -> ask("user-service", Catalogue.USER_SEARCH, it.text());
            default -> List.of();
        };
    }

    private List<UUID> matching(Clue clue, ZoneId zone, Condition filter, PageRequest page) throws SQLException {
        Condition found = switch (clue) {
            case Clue.Id it -> withId(it.id(), filter, page);
            case Clue.PartOfId it -> withPart(it.digits(), filter, page);
            case Clue.Day it -> placedOn(it.day(), zone);
            case Clue.Amount it -> costing(it.totals(), filter, page);
            case Clue.Reference it -> among(ask("payment-service", Catalogue.PAYMENT_SEARCH, it.text()));
            case Clue.Person it -> ofPerson(it.text(), filter, page);
        };
        return newest(filter.and(found), page);
    }

    private List<UUID> newest(Condition condition, PageRequest page) throws SQLException {
        return orders.page(condition, page.after(), page.limit() + 1).stream()
                .map(it -> it.id().value())
                .toList();
    }

    private Condition withId(UUID id, Condition filter, PageRequest page) throws SQLException {
        // A mail's id has the time of its order.
        var known = orders.ids(placed(id.getMostSignificantBits() >>> 16, Duration.ofMillis(1)), MOST_IDS).stream()
                .filter(it -> it.equals(id) || new NotificationId(id).isAbout(new OrderId(it)))
                .toList();
        if (!known.isEmpty()) {
            return among(known);
        }
        return orders.ids(Condition.of("user_id = ?", id), 1).isEmpty()
                ? among(ask("payment-service", Catalogue.PAYMENT_SEARCH, id.toString()))
                : newestOfEach("user_id", Sql.ids(List.of(id)), filter, page);
    }

    private Condition withPart(String digits, Condition filter, PageRequest page) throws SQLException {
        String end = new StringBuilder(digits).reverse().substring(0, Math.min(digits.length(), INDEXED_DIGITS));
        var ending = orders.ids(
                Condition.of(
                        "reverse(right(id::text, 8)) collate \"C\" between ? and ? and replace(id::text, '-', '') like ?",
                        end,
                        end + "g",
                        "%" + digits),
                MOST_IDS);
        var beginning = Condition.of("id between rpad(?, 32, '0')::uuid and rpad(?, 32, 'f')::uuid", digits, digits);
        var all = new ArrayList<>(ending);
        all.addAll(newest(filter.and(beginning), page));
        return among(all);
    }

    /** A day on which the clocks change does not have 24 hours. */
    private static Condition placedOn(LocalDate day, ZoneId zone) {
        ZonedDateTime start = day.atStartOfDay(zone);
        return placed(
                start.toInstant().toEpochMilli(),
                Duration.between(start, day.plusDays(1).atStartOfDay(zone)));
    }

    /** An id begins with the milliseconds at which it was made. */
    private static Condition placed(long fromMillis, Duration within) {
        return Condition.of(
                "id >= ? and id < ?",
                new UUID(fromMillis << 16, 0),
                new UUID((fromMillis + within.toMillis()) << 16, 0));
    }

    private static Condition costing(List<Money> totals, Condition filter, PageRequest page) {
        var exactly = Condition.of(
                "currency || total_minor = any(?)",
                Sql.array("text", totals, it -> it.getCurrencyUnit().getCode() + it.getAmountMinorLong()));
        return newestOfEach(
                "total_minor",
                Sql.array(
                        "bigint",
                        totals.stream()
                                .map(Money::getAmountMinorLong)
                                .distinct()
                                .toList(),
                        it -> it),
                filter.and(exactly),
                page);
    }

    private Condition ofPerson(String text, Condition filter, PageRequest page) {
        var users = ask("user-service", Catalogue.USER_SEARCH, text);
        if (users.size() > Search.MOST_HITS) {
            throw ProblemException.invalid(
                    "q",
                    null,
                    "matches more than %s users; enter more of the name, or the email address"
                            .formatted(Search.MOST_HITS));
        }
        return newestOfEach("user_id", Sql.ids(users), filter, page);
    }

    private static Condition newestOfEach(String column, Sql.Values wanted, Condition filter, PageRequest page) {
        var values = new ArrayList<Object>(List.of(wanted, page.after().orElse(Orders.ABOVE_ALL)));
        values.addAll(filter.values());
        values.add(page.limit() + 1);
        return new Condition(NEWEST_OF_EACH.formatted(column, filter.sql()), values);
    }

    private static Condition among(List<UUID> ids) {
        return Condition.of("id = any(?)", Sql.ids(ids));
    }

    /** No answer is not the same as nobody. */
    private List<UUID> ask(String service, RequestType<Search, Search.Hits> type, String text) {
        try {
            return requests.ask(EventContract.request(type), new Search(text), ANSWER, Format.JSON)
                    .join()
                    .ids();
        } catch (CompletionException e) {
            throw new ProblemException(
                    HttpStatus.SERVICE_UNAVAILABLE,
                    Codes.UNAVAILABLE,
                    service + " did not reply; you can still search by order id, amount or date");
        }
    }
}
