package dev.warren.internal.consume;

import dev.warren.internal.events.Machine;
import dev.warren.internal.publish.Outbox;
import dev.warren.internal.publish.Outgoing;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Transactions;

/** What consuming needs from the rest of a service. */
public record ServiceContext(
        Participant service,
        Transactions transactions,
        Inbox inbox,
        Outbox outbox,
        CrashCounters suspects,
        Machine machine,
        Outgoing relay) {}
