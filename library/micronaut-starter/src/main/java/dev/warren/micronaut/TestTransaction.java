package dev.warren.micronaut;

import io.micronaut.context.env.Environment;
import io.micronaut.transaction.TransactionStatus;
import jakarta.inject.Singleton;

/** Notices a test that waits for the events of the transaction in which {@code @MicronautTest} runs it. Thread-safe. */
@Singleton
final class TestTransaction {

    private final ManagedTransactions transactions;
    private final boolean wrapsTests;

    /** The connection or session on which the thread has last published. */
    @SuppressWarnings("ThreadLocalUsage") // one instance for each application, and only tests set it
    private final ThreadLocal<Object> publishedOn = new ThreadLocal<>();

    TestTransaction(ManagedTransactions transactions, Environment environment) {
        this.transactions = transactions;
        wrapsTests = environment.getProperty("micronaut.test.transactional", Boolean.class, false);
    }

    void published() {
        if (wrapsTests) {
            transactions.status().ifPresent(it -> publishedOn.set(it.getConnection()));
        }
    }

    @SuppressWarnings("ReferenceEquality") // a pool's proxies need not implement equals
    void requireNothingUnsent() {
        if (transactions
                .status()
                .map(TransactionStatus::getConnection)
                .filter(it -> it == publishedOn.get())
                .isPresent()) {
            throw new IllegalStateException("""
                    The events of this test are not sent, because @MicronautTest runs it in a transaction that is \
                    still open. Use @MicronautTest(transactional = false)""");
        }
    }
}
