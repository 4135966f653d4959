package dev.warren.internal.amqp;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionsTest {

    @ParameterizedTest
    @ValueSource(strings = {"4.12.0", "5.9.0", "5.19.0", "5.21.0"})
    void a_client_that_is_too_old_is_refused(String version) {
        assertThatIllegalStateException()
                .isThrownBy(() -> Connections.requireClient(version))
                .withMessageContaining("must be 5.22.0 or newer but was " + version);
    }

    @ParameterizedTest
    @ValueSource(strings = {"5.22.0", "5.37.1", "5.100.0", "6.0.0", "0.0.0"})
    void a_supported_or_unknown_client_is_accepted(String version) {
        assertThatNoException().isThrownBy(() -> Connections.requireClient(version));
    }
}
