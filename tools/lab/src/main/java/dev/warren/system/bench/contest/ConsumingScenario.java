package dev.warren.system.bench.contest;

/** A row of the consuming contest. Warren's starter has a listener for each combination of concurrency and batch size. */
enum ConsumingScenario {
    ONE_THREAD("one insert", 1, 10_000),
    FOUR_THREADS("one insert", 4, 15_000),
    BATCHING("one insert, batches", 4, 20_000),
    DISTANT_DATABASE("one insert, 1 ms DB latency", 4, 3_000),
    SLOW_HANDLER("waits 20 ms", 32, 9_600),
    ORDERED("one insert, ordered", 4, 5_000),
    ORDERED_BATCHING("ordered, Warren batching", 4, 10_000);

    /** More than Spring's prefetch of 250, or the consumers that start first would leave the last ones idle. */
    private static final int MINIMUM_PER_THREAD = 300;

    final String title;
    final int concurrency;
    private final int messages;

    ConsumingScenario(String title, int concurrency, int messages) {
        this.title = title;
        this.concurrency = concurrency;
        this.messages = messages;
    }

    int messages(boolean shortRun) {
        return Math.max(MINIMUM_PER_THREAD * concurrency, shortRun ? messages / 10 : messages);
    }

    /** Warren leaves a fifth of the pool to the application, so 32 handlers need more than 32 connections. */
    int poolSize() {
        return this == SLOW_HANDLER ? 44 : 10;
    }

    int batchSize() {
        return this == BATCHING || this == ORDERED_BATCHING ? 100 : 1;
    }

    /** Spring AMQP then has a single active consumer, without batches. */
    boolean isOrdered() {
        return this == ORDERED || this == ORDERED_BATCHING;
    }

    int waitMillis() {
        return this == SLOW_HANDLER ? 20 : 0;
    }
}
