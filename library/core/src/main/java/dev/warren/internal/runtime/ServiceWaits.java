package dev.warren.internal.runtime;

import dev.warren.internal.saga.PendingCalls;
import java.time.Duration;

/**
 * Lets a job or a test wait until its service consumes, or has nothing left to do.
 *
 * @param beforeIdle a framework's check that the result would not mislead
 */
public record ServiceWaits(
        Consumers consumers, KeepAlive keepAlive, PendingWork messages, PendingCalls calls, Runnable beforeIdle) {

    public void awaitBroker(Duration timeout) throws InterruptedException {
        try {
            consumers.awaitBroker(timeout);
        } catch (IllegalStateException e) {
            keepAlive.releaseIfMainDiesOf(e);
            throw e;
        }
    }

    public void awaitIdle(Duration timeout) throws InterruptedException {
        awaitNone(messages, timeout);
    }

    public void awaitSagaCalls(Duration timeout) throws InterruptedException {
        awaitNone(messages.including(calls::findAny), timeout);
    }

    private void awaitNone(PendingWork work, Duration timeout) throws InterruptedException {
        long began = System.nanoTime();
        beforeIdle.run();
        awaitBroker(timeout);
        consumers.requireNoHold();
        work.awaitNone(began, timeout);
    }
}
