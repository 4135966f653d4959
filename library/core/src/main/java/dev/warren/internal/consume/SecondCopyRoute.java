package dev.warren.internal.consume;

import dev.warren.internal.consume.Outages.AbandonedException;
import dev.warren.internal.events.Message;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;

/**
 * Takes the place of a handler for an event that it also gets in an older version, and does not call it. The copy still
 * enters the inbox in its turn, because later ordered events wait for it, and a recovery would take it for lost.
 */
record SecondCopyRoute(Route handler, ServiceContext context, Outages outages, Background background) implements Route {

    /** @param released the held events whose turn has come */
    private record Result(Outcome.Done outcome, List<Message> released) {}

    @Override
    public Recipient recipient() {
        return handler.recipient();
    }

    @Override
    public String queue() {
        return handler.queue();
    }

    @Override
    public void execute(IncomingEvent event) {
        background.execute(() -> {
            if (!event.isStale()) {
                Settlement.run(event.delivery(), () -> skip(event));
            }
        });
    }

    private void skip(IncomingEvent event) throws AbandonedException {
        Result result = outages.transact(event.delivery(), transaction -> store(transaction, event));
        context.relay().send(result.released());
        event.settle(result.outcome());
    }

    private Result store(Connection transaction, IncomingEvent event) throws SQLException {
        Instant now = context.machine().now();
        List<UUID> inboxIds = List.of(event.inboxId());
        boolean isNew = !context.inbox().insert(transaction, inboxIds, now).isEmpty();
        if (!isNew || !Predecessors.areNamed(event.delivery().properties())) {
            return new Result(Outcome.Done.DUPLICATE, List.of());
        }
        var resequencer = new Resequencer(context.service(), recipient().name());
        UUID id = event.event().id();
        if (resequencer.hold(transaction, id, event.delivery(), now)) {
            context.inbox().remove(transaction, inboxIds);
            return new Result(Outcome.Done.HELD, List.of());
        }
        return new Result(Outcome.Done.DUPLICATE, resequencer.releaseToOutbox(transaction, List.of(id), now));
    }

    @Override
    public Executor dryRunThreads() {
        return handler.dryRunThreads();
    }

    @Override
    public Optional<String> dryRun(IncomingEvent event, Connection transaction) {
        return Optional.empty();
    }
}
