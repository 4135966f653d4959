package dev.warren.contest;

import java.util.concurrent.CountDownLatch;

/** The settings and the progress of one turn, in which a consumer empties a queue. Thread-safe. */
final class Turn {

    /** The statement of every contestant's handler. */
    static final String INSERT = "insert into shipments (order_id) values (?)";

    final String jdbcUrl;
    final String brokerUri;
    final int poolSize;
    final int concurrency;
    final int batchSize;
    final boolean ordered;
    final CountDownLatch firstTenth;
    final CountDownLatch all;
    private final int waitMillis;

    /** @param command the line that {@code ConsumingContestant} sends */
    Turn(String command) {
        String[] words = command.split(" ", -1);
        jdbcUrl = words[0];
        brokerUri = words[1];
        poolSize = Integer.parseInt(words[2]);
        concurrency = Integer.parseInt(words[3]);
        batchSize = Integer.parseInt(words[4]);
        waitMillis = Integer.parseInt(words[5]);
        int messages = Integer.parseInt(words[6]);
        ordered = Boolean.parseBoolean(words[7]);
        firstTenth = new CountDownLatch(messages / 10);
        all = new CountDownLatch(messages);
    }

    /** Whether the handler inserts a row. Otherwise it only calls another system. */
    boolean inserts() {
        return waitMillis == 0;
    }

    /** Simulates a call to another system, if the scenario has one. */
    void simulateCall() {
        if (waitMillis > 0) {
            try {
                Thread.sleep(waitMillis);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("Interrupted during the simulated call", e);
            }
        }
    }

    /** Counts a message. Counting here spares the database a polling query during the measurement. */
    void handled() {
        firstTenth.countDown();
        all.countDown();
    }
}
