package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;

class AwaitilityDefaultsTest {

    /** Awaitility has no getter for the timeout, and waiting for it to expire would take two minutes. */
    @Test
    void the_build_raises_the_default_timeout() {
        assertThat(await()).extracting("timeoutConstraint.maxWaitTime").isEqualTo(Await.LIMIT);
    }
}
