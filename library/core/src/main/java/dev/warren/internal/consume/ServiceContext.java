package dev.warren.internal.consume;

import dev.warren.internal.events.Machine;
import dev.warren.internal.events.Message;
import dev.warren.internal.publish.Outbox;
import dev.warren.messaging.Participant;
import dev.warren.messaging.database.Transactions;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/**
 * What consuming needs from the rest of a service.
 *
 * @param relay takes messages that are committed to the outbox; never blocks
 * @param sweepAt takes the time at which a committed message is due; never blocks
 */
public record ServiceContext(
        Participant service,
        Transactions transactions,
        Inbox inbox,
        Outbox outbox,
        CrashCounters suspects,
        Machine machine,
        Consumer<List<Message>> relay,
        Consumer<Instant> sweepAt) {}
