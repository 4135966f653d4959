package dev.warren.simulation.internal;

import dev.warren.internal.events.Message;
import dev.warren.internal.publish.Outgoing;
import dev.warren.internal.publish.PendingConfirms;
import io.opentelemetry.api.trace.Span;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Production's relay step by step: its bookkeeping of what is held, in flight and confirmed, over channels of the simulated broker. */
public class SimulatedRelay extends Outgoing {

    private static final int CAPACITY = 100;
    private static final int WINDOW = 8;

    private final Chance chance;
    private final SimulatedBroker broker;

    private PendingConfirms flight = new PendingConfirms(WINDOW, this::landed);

    /** Not between two channels. */
    private boolean connected = true;

    private long number;

    /** What the broker has taken and not confirmed. */
    private final TreeSet<Long> taken = new TreeSet<>();

    /** From then on nothing passes until somebody notices. */
    private boolean dead;

    public SimulatedRelay(Chance chance, SimulatedBroker broker) {
        super(CAPACITY);
        this.chance = chance;
        this.broker = broker;
    }

    boolean isConnected() {
        return connected;
    }

    public void connect() {
        flight = new PendingConfirms(WINDOW, this::landed);
        connected = true;
        number = 0;
        dead = false;
    }

    /** The channel closes, and all that was not confirmed is published again on the next. */
    public void cut() {
        takeBack(flight.unconfirmed());
        connected = false;
        taken.clear();
    }

    boolean isDead() {
        return dead;
    }

    boolean canPublish() {
        return connected && hasWaiting() && flight.size() < WINDOW;
    }

    boolean canConfirm() {
        return !dead && !taken.isEmpty();
    }

    /** Returns whether it is connected and everything is published and confirmed. */
    boolean isThrough() {
        return connected && flight.size() == 0 && !hasWaiting();
    }

    /** One that waits: see {@link #canPublish}. */
    Message publish() throws InterruptedException {
        flight.board(0, TimeUnit.MILLISECONDS);
        Message message = Optional.ofNullable(next(0)).orElseThrow();
        flight.add(++number, message, Span.getInvalid());
        dead |= chance.happens(Fault.PUBLISH_LOST);
        if (!dead) {
            if (!broker.publish(message)) {
                returned(flight, message);
            }
            taken.add(number);
        }
        left(message);
        chance.crashIf(Fault.CRASH_AFTER_PUBLISH);
        return message;
    }

    public void confirm() {
        if (chance.happens(Fault.NOT_CONFIRMED)) {
            dead = true;
            return;
        }
        long upTo = List.copyOf(taken).get(chance.below(taken.size()));
        boolean multiple = chance.below(2) == 1;
        if (chance.happens(Fault.REFUSED)) {
            flight.handleNack(upTo, multiple);
        } else {
            flight.handleAck(upTo, multiple);
        }
        if (multiple) {
            taken.headSet(upTo, true).clear();
        } else {
            taken.remove(upTo);
        }
        chance.crashIf(Fault.CRASH_AFTER_CONFIRM);
    }

    protected void returned(PendingConfirms current, Message message) {
        current.returned(message.properties().getMessageId());
    }

    /** It is on its way to the broker, which has not said anything yet. */
    protected void left(Message message) {}

    @Override
    public boolean isPublishing() {
        return connected;
    }
}
