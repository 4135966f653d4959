package dev.warren.users.storage;

import static dev.warren.messaging.database.Table.column;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.messaging.States;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Table;
import dev.warren.users.domain.Account;
import dev.warren.users.domain.Registration;
import dev.warren.users.domain.Reservation;
import dev.warren.users.domain.User;
import dev.warren.users.domain.UserInput;
import dev.warren.users.domain.UserInput.EraseUser;
import dev.warren.users.domain.UserInput.OrderInput;
import dev.warren.users.domain.UserInput.RegisterUser;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The accounts as the runtime loads and saves them: first the users, then the reservations of the orders in question. Whoever has
 * locked a user sees, by the later statement, every reservation that was made under an earlier lock.
 */
@Singleton
public final class AccountStates implements States<UserId, Account, UserInput> {

    private static final Table<Registration> REGISTRATIONS = new Table<>(
            "registrations",
            AccountStates::registration,
            column("key_hash", "text", Registration::keyHash),
            column("user_id", "uuid", it -> it.userId().value()),
            column("request_hash", "text", Registration::requestHash),
            column("unlimited", "boolean", Registration::unlimited),
            column("registered_at", "timestamptz", Registration::at));

    /** The key stays: under it nobody is registered again. */
    private static final String FORGET = "update registrations set request_hash = null where user_id = any(?)";

    private static Registration registration(Row row) throws SQLException {
        return new Registration(
                new UserId(row.id("user_id")),
                row.text("key_hash"),
                row.text("request_hash"),
                row.columns().getObject("unlimited", Boolean.class),
                row.time("registered_at"));
    }

    /**
     * {@inheritDoc}
     *
     * <p>Somebody who is to be registered under an idempotency key that was used before gets the account of that time, and nothing new
     * is decided.
     */
    @Override
    public Map<UserId, Account> load(Connection transaction, Collection<UserInput> inputs) throws SQLException {
        var replays = replays(transaction, inputs);
        var ids = Stream.concat(
                        inputs.stream().map(UserInput::userId),
                        replays.values().stream().map(Registration::userId))
                .map(UserId::value)
                .collect(toSet());
        var accounts = new HashMap<UserId, Account>();
        var users = UserRows.TABLE.deferLock(transaction, ids);
        var reserved = reservations(transaction, inputs);
        for (User user : users.get()) {
            accounts.put(user.id(), new Account(user.id(), user, Map.of()));
        }
        reserved.forEach((userId, reservations) ->
                accounts.put(userId, new Account(userId, of(userId, accounts).user(), reservations)));
        for (UserInput input : inputs) {
            if (input instanceof EraseUser it && it.checkedOrders() != null && accounts.containsKey(it.userId())) {
                accounts.put(it.userId(), withRecentActivity(transaction, of(it.userId(), accounts)));
            }
        }
        replays.forEach((asked, first) ->
                accounts.put(asked, of(first.userId(), accounts).with(first)));
        return accounts;
    }

    /** Adds what tells an erasure that its check for open orders may have missed one. */
    private static Account withRecentActivity(Connection transaction, Account locked) throws SQLException {
        UUID user = locked.userId().value();
        Account account = locked;
        for (Reservation it : ReservationRows.TABLE.select(transaction, ReservationRows.NEWEST_OF_USER, user)) {
            account = account.with(it);
        }
        List<Instant> used = Sql.select(transaction, Addresses.LAST_USE, row -> row.time("used_at"), user);
        return used.isEmpty() ? account : account.withAddressUsedAt(used.getFirst());
    }

    @Override
    public boolean isPipelined() {
        return true;
    }

    @Override
    public boolean hasDeadlineBefore(Account account, Instant time) {
        return false;
    }

    private static Account of(UserId userId, Map<UserId, Account> accounts) {
        return accounts.getOrDefault(userId, Account.ofNobody(userId));
    }

    /** By the id under which it is asked for again. */
    private static Map<UserId, Registration> replays(Connection transaction, Collection<UserInput> inputs)
            throws SQLException {
        var asked = new HashMap<String, UserId>();
        for (UserInput input : inputs) {
            if (input instanceof RegisterUser command && command.idempotencyKey() != null) {
                asked.put(Registration.hash(command.idempotencyKey()), command.userId());
            }
        }
        var replays = new HashMap<UserId, Registration>();
        if (!asked.isEmpty()) {
            REGISTRATIONS
                    .select(transaction, "key_hash = any(?)", Sql.array("text", asked.keySet(), it -> it))
                    .forEach(first -> replays.put(asked.get(first.keyHash()), first));
        }
        return replays;
    }

    /** By the user whom the input names, which is another than the reservation's only if somebody is mistaken. */
    private static Map<UserId, Map<OrderId, Reservation>> reservations(
            Connection transaction, Collection<UserInput> inputs) throws SQLException {
        var orders = inputs.stream()
                .filter(OrderInput.class::isInstance)
                .map(OrderInput.class::cast)
                .toList();
        var ids = orders.stream().map(order -> order.orderId().value()).collect(toSet());
        var byOrder =
                ReservationRows.TABLE.lock(transaction, ids).stream().collect(toMap(Reservation::orderId, it -> it));
        var byUser = new HashMap<UserId, Map<OrderId, Reservation>>();
        for (OrderInput order : orders) {
            var reservation = byOrder.get(order.orderId());
            if (reservation != null) {
                byUser.computeIfAbsent(order.userId(), user -> new HashMap<>()).put(order.orderId(), reservation);
            }
        }
        return byUser;
    }

    private static boolean isErasure(Change<User> change) {
        return change.before() != null
                && !change.before().isErased()
                && change.after().isErased();
    }

    @Override
    public void save(Connection transaction, Collection<Change<Account>> changes) throws SQLException {
        var users = new ArrayList<Change<User>>();
        var reservations = new ArrayList<Change<Reservation>>();
        var registrations = new ArrayList<Change<Registration>>();
        for (var change : changes) {
            var after = change.after();
            var before = change.before() == null ? Account.ofNobody(after.userId()) : change.before();
            if (after.user() != null) {
                users.add(new Change<>(before.user(), after.user()));
            }
            if (after.registration() != null) {
                registrations.add(new Change<>(before.registration(), after.registration()));
            }
            after.reservations()
                    .forEach((order, it) ->
                            reservations.add(new Change<>(before.reservations().get(order), it)));
        }
        UserRows.TABLE.save(transaction, users);
        var erased = users.stream().filter(AccountStates::isErasure).toList();
        if (!erased.isEmpty()) {
            var ids = Sql.array("uuid", erased, it -> it.after().id().value());
            Sql.update(transaction, FORGET, ids);
            Sql.update(transaction, "delete from notes where user_id = any(?)", ids);
            Sql.update(transaction, Notes.DELETE_MISFILED, ids);
        }
        ReservationRows.TABLE.save(transaction, reservations);
        REGISTRATIONS.save(transaction, registrations);
    }
}
