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
import dev.warren.orders.storage.Condition;
import dev.warren.orders.storage.OrderFilter;
import dev.warren.orders.storage.Orders;
import io.micronaut.http.HttpStatus;
import jakarta.inject.Singleton;
import java.math.BigInteger;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
    private static final int SHORTEST_ENDING = 4;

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
    public Page<Order> find(String text, ZoneId zone, OrderFilter filter, PageRequest page, Caller caller)
            throws SQLException {
        var byReference = new Matches("OrderReference", read(referenced(text, filter, page), page));
        List<Order> referenced = byReference.page().items();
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
        boolean isOnlyPage = page.after().isEmpty() && others.page().nextCursor() == null;
        return audit(isOnlyPage ? others.filledWith(referenced, page.limit()) : others, caller);
    }

    /** People write the reference CART-1001 as #CART-1001, cart-1001 or 1001. An exact match excludes the others. */
    private List<UUID> referenced(String text, OrderFilter filter, PageRequest page) throws SQLException {
        String bare = text.strip().replaceFirst("^# ?", "");
        var found = new ArrayList<UUID>();
        for (String reference : new HashSet<>(List.of(text, bare))) {
            if (reference.matches(ApprovalEvent.REFERENCE)) {
                found.addAll(newest(filter.withReference(reference), page));
            }
        }
        if (!found.isEmpty() || bare.length() < SHORTEST_ENDING || !bare.matches(ApprovalEvent.REFERENCE)) {
            return found;
        }
        String reversed =
                new StringBuilder(bare.toLowerCase(Locale.ROOT)).reverse().toString();
        // A reference has only printable ASCII characters, which all sort before DEL.
        var ending = Condition.of(
                "reference is not null and reverse(lower(reference)) between ? and ?", reversed, reversed + '\177');
        return newest(among(orders.ids(ending, MOST_IDS), filter), page);
    }

    private Page<Order> read(List<UUID> ids, PageRequest page) throws SQLException {
        return ids.isEmpty()
                ? Page.all(List.of())
                : orders.page(among(ids, OrderFilter.ALL), page.after(), page.limit());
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

    private Matches byClues(List<Clue> clues, String text, ZoneId zone, OrderFilter filter, PageRequest page)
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
        return new Matches(matched.getClass().getSimpleName(), read(ids, page));
    }

    /** Returns the users that a text can mean. If it is an id, that need not be a user's. */
    public List<UUID> users(String text) {
        return switch (Clue.of(text).getFirst()) {
            case Clue.Id it -> List.of(it.id());
            case Clue.Person it -> ask("user-service", Catalogue.USER_SEARCH, it.text());
            default -> List.of();
        };
    }

    private List<UUID> matching(Clue clue, ZoneId zone, OrderFilter filter, PageRequest page) throws SQLException {
        OrderFilter found = switch (clue) {
            case Clue.Id it -> withId(it.id(), filter);
            case Clue.PartOfId it -> withPart(it.digits(), filter, page);
            case Clue.Day it -> placedOn(it.day(), zone, filter);
            case Clue.Amount it -> filter.withTotals(it.totals());
            case Clue.Reference it -> among(ask("payment-service", Catalogue.PAYMENT_SEARCH, it.text()), filter);
            case Clue.Person it -> filter.ofUsers(usersNamed(it.text()));
        };
        return newest(found, page);
    }

    private List<UUID> newest(OrderFilter filter, PageRequest page) throws SQLException {
        return orders.newestIds(filter, page.after(), page.limit() + 1);
    }

    private OrderFilter withId(UUID id, OrderFilter filter) throws SQLException {
        // A mail's id has the time of its order.
        long millis = id.getMostSignificantBits() >>> 16;
        var known =
                orders.ids(Condition.of("id >= ? and id < ?", firstId(millis), firstId(millis + 1)), MOST_IDS).stream()
                        .filter(it -> it.equals(id) || new NotificationId(id).isAbout(new OrderId(it)))
                        .toList();
        if (!known.isEmpty()) {
            return among(known, filter);
        }
        return orders.newestIds(OrderFilter.ALL.ofUsers(List.of(id)), Optional.empty(), 1)
                        .isEmpty()
                ? among(ask("payment-service", Catalogue.PAYMENT_SEARCH, id.toString()), filter)
                : filter.ofUsers(List.of(id));
    }

    private OrderFilter withPart(String digits, OrderFilter filter, PageRequest page) throws SQLException {
        String end = new StringBuilder(digits).reverse().substring(0, Math.min(digits.length(), INDEXED_DIGITS));
        var ending = orders.ids(
                Condition.of(
                        "reverse(right(id::text, 8)) collate \"C\" between ? and ? and replace(id::text, '-', '') like ?",
                        end,
                        end + "g",
                        "%" + digits),
                MOST_IDS);
        var beginning = new BigInteger(digits, 16);
        int otherBits = 128 - 4 * digits.length();
        var all = new ArrayList<>(ending);
        all.addAll(newest(
                filter.between(
                        id(beginning.shiftLeft(otherBits)),
                        id(beginning.add(BigInteger.ONE).shiftLeft(otherBits))),
                page));
        return among(all, filter);
    }

    private static UUID id(BigInteger bits) {
        return new UUID(bits.shiftRight(64).longValue(), bits.longValue());
    }

    /** A day on which the clocks change does not have 24 hours. */
    private static OrderFilter placedOn(LocalDate day, ZoneId zone, OrderFilter filter) {
        return filter.between(
                firstId(day.atStartOfDay(zone).toInstant().toEpochMilli()),
                firstId(day.plusDays(1).atStartOfDay(zone).toInstant().toEpochMilli()));
    }

    /** An id begins with the milliseconds at which it was made. */
    private static UUID firstId(long millis) {
        return new UUID(millis << 16, 0);
    }

    private List<UUID> usersNamed(String text) {
        var users = ask("user-service", Catalogue.USER_SEARCH, text);
        if (users.size() > Search.MOST_HITS) {
            throw ProblemException.invalid(
                    "q",
                    null,
                    "matches more than %s users; enter more of the name, or the email address"
                            .formatted(Search.MOST_HITS));
        }
        return users;
    }

    private static OrderFilter among(List<UUID> ids, OrderFilter filter) {
        return filter.among(Condition.of("id = any(?)", Sql.ids(ids)));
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
