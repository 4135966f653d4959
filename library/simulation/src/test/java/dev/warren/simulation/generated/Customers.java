package dev.warren.simulation.generated;

import dev.warren.Warren;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Starts, updates and cancels the instances. Not thread-safe. */
final class Customers {

    static final Duration LONG_NAP = Duration.ofSeconds(3);

    /** One key, for which every saga of a family has an instance. */
    record Purchase(Family family, Terms terms, Release<?> release) {}

    final List<Purchase> all = new ArrayList<>();
    private final List<Purchase> uncertain = new ArrayList<>();
    private final List<Family> families;
    private final Warren partner;
    private final Random random;
    private int values;

    Customers(List<Family> families, Warren partner, long seed) {
        this.families = families;
        this.partner = partner;
        random = new Random(seed);
    }

    /** Starts an instance of every saga. */
    List<Purchase> order(SagaProcess process) throws SQLException {
        var purchases = new ArrayList<Purchase>();
        for (Family family : families) {
            Duration nap = random.nextInt(3) == 0 ? Duration.ofMillis(200) : LONG_NAP;
            var terms = new Terms(all.size(), random.nextBoolean(), nap, Instant.now());
            purchases.add(new Purchase(family, Terms.of(terms.key()), process.release));
            all.add(purchases.getLast());
        }
        process.start(purchases);
        send(purchases, (transaction, it) -> {
            Journal.sent(transaction, it.terms().key(), Evidence.STARTED, "");
            send(transaction, it, Feature.START_EVENT, "Begun");
            send(transaction, it, Feature.STARTING_UPDATE, "Offered");
            if (random.nextInt(5) > 0) {
                send(transaction, it, Feature.WAIT, "Arrived");
            }
            if (random.nextInt(3) > 0) {
                send(transaction, it, Feature.NO_TIMEOUT, "Certain");
            } else {
                uncertain.add(it);
            }
            if (random.nextBoolean()) {
                update(transaction, it);
            }
        });
        return purchases;
    }

    /** Updates most of the purchases, and cancels some. */
    void changeTheirMinds(List<Purchase> purchases) throws SQLException {
        send(purchases, (transaction, it) -> {
            if (random.nextInt(4) > 0) {
                update(transaction, it);
                send(transaction, it, Feature.STARTING_UPDATE, "Offered");
            }
            if (random.nextBoolean()) {
                send(transaction, it, Feature.EXTENDING_UPDATE, Basket.EXTENDED);
            }
            if (random.nextBoolean()) {
                send(transaction, it, Feature.CANCEL_EVENT, "Cancelled");
            }
        });
    }

    /** To be called when the sleeps of the purchases are over. */
    void comeLate(List<Purchase> purchases) throws SQLException {
        send(purchases, (transaction, it) -> {
            update(transaction, it);
            if (random.nextInt(3) == 0) {
                send(transaction, it, Feature.CANCEL_EVENT, "Cancelled");
            }
        });
    }

    /** @param process of the newest release, because an older one refuses to cancel */
    void cancelSome(List<Purchase> purchases, SagaProcess process) throws SQLException {
        for (Purchase purchase : purchases) {
            if (random.nextInt(5) == 0) {
                process.cancel(purchase);
                partner.transact(it -> {
                    Journal.sent(it, purchase.terms().key(), Evidence.CANCEL_CALL, "");
                    return purchase;
                });
            }
        }
    }

    /** Sends the events for which steps without a timeout still wait. */
    void catchUp() throws SQLException {
        send(uncertain, (transaction, it) -> send(transaction, it, Feature.NO_TIMEOUT, "Certain"));
        uncertain.clear();
    }

    private void update(Connection transaction, Purchase purchase) throws SQLException {
        send(transaction, purchase, Feature.UPDATE, "Repriced");
        send(transaction, purchase, Feature.LIMITED_UPDATE, "Bid");
        for (int i = 0; i < 3; i++) {
            send(transaction, purchase, Feature.ORDERED_UPDATE, "Revised");
        }
    }

    private interface Sender {
        void send(Connection transaction, Purchase purchase) throws SQLException;
    }

    private void send(List<Purchase> purchases, Sender sender) throws SQLException {
        partner.transact(transaction -> {
            for (Purchase purchase : purchases) {
                sender.send(transaction, purchase);
            }
            return purchases;
        });
    }

    private void send(Connection transaction, Purchase to, Feature consumer, String kind) throws SQLException {
        if (to.family().has(consumer)) {
            String value = kind.equals(Basket.EXTENDED) ? kind : kind + values++;
            Note note = to.family().note(kind, to.terms().key(), value);
            partner.publish(transaction, Journal.sent(transaction, note));
        }
    }
}
