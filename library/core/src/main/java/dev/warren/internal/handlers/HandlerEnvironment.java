package dev.warren.internal.handlers;

import dev.warren.internal.consume.Outages;
import dev.warren.internal.events.Machine;
import dev.warren.internal.publish.CommitWatcher;
import dev.warren.internal.publish.Outgoing;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Transactions;
import javax.sql.DataSource;

/**
 * What handlers need from the rest of the engine.
 *
 * @param transactions for handlers and for the engine's statements around them
 */
record HandlerEnvironment(
        Participant service,
        DataSource database,
        Transactions transactions,
        Machine machine,
        Outgoing relay,
        CommitWatcher commits,
        Outages outages) {}
