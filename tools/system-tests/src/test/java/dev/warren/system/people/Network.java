package dev.warren.system.people;

import static dev.warren.system.people.Rule.REMEDY_WORKS;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** The events, webhooks, provider calls and replies that are on their way. */
final class Network {

    private static final int MOST_DELIVERIES = 500;

    private record Message(boolean isFromStripe, Runnable delivery) {}

    private final List<Message> waiting = new ArrayList<>();

    void sendEvent(Runnable delivery) {
        waiting.add(new Message(false, delivery));
    }

    /** Sends a webhook, a call to Stripe or its reply. */
    void sendForStripe(Runnable delivery) {
        waiting.add(new Message(true, delivery));
    }

    boolean isIdle() {
        return waiting.isEmpty();
    }

    /** Returns whether payment-service has been told all that Stripe knows. */
    boolean isStripeUpToDate() {
        return waiting.stream().noneMatch(Message::isFromStripe);
    }

    /** Delivers a few messages in any order, and keeps some of them for a second delivery. */
    void deliverSome(RandomGenerator random) {
        while (!waiting.isEmpty() && random.nextInt(3) > 0) {
            int pick = random.nextInt(waiting.size());
            (random.nextInt(4) == 0 ? waiting.get(pick) : waiting.remove(pick))
                    .delivery()
                    .run();
        }
    }

    void deliverAll() {
        for (int count = 0; !waiting.isEmpty(); count++) {
            REMEDY_WORKS.require(count < MOST_DELIVERIES, "the services never stop sending messages");
            waiting.removeFirst().delivery().run();
        }
    }
}
