package dev.warren.internal.jdbc;

/** The statements with which handlers and deciders claim message ids. Each takes the time and the ids, and returns the new ids. */
public final class InboxInsert {

    private static final String INTO = "insert into /*warren.*/inbox (handled_at, message_id) ";
    private static final String NEW_IDS = " on conflict do nothing returning message_id";

    public static final String ONE = INTO + "values (?, ?)" + NEW_IDS;

    /** Sorted, so that two instances that share duplicates wait for each other instead of deadlocking. */
    public static final String MANY = INTO + "select ?, id from unnest(?::uuid[]) as id order by id" + NEW_IDS;

    private InboxInsert() {}
}
