package dev.warren.messaging.consume;

import dev.warren.messaging.Participant;
import dev.warren.messaging.database.Transactions;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.inbox.Inbox;
import dev.warren.messaging.inbox.Suspects;
import dev.warren.messaging.outbox.Outbox;
import dev.warren.messaging.time.Machine;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * What consuming needs from the rest of a service.
 *
 * @param relay takes messages that are committed to the outbox; never blocks
 * @param sweepAt takes the time at which a committed message is due; never blocks
 */
@ApiStatus.Internal
public record ServiceContext(
        Participant service,
        Transactions transactions,
        Inbox inbox,
        Outbox outbox,
        Suspects suspects,
        Machine machine,
        Consumer<List<Message>> relay,
        Consumer<Instant> sweepAt) {}
