package com.example.stacks;

import static io.micronaut.transaction.TransactionDefinition.Propagation.REQUIRES_NEW;

import io.micronaut.transaction.annotation.Transactional;
import jakarta.inject.Singleton;

/** Runs work as the application's transactional services would. */
@Singleton
class Services {

    @Transactional
    void run(Runnable work) {
        work.run();
    }

    @Transactional(propagation = REQUIRES_NEW)
    void runSeparately(Runnable work) {
        work.run();
    }

    @Transactional(readOnly = true)
    void read(Runnable work) {
        work.run();
    }
}
