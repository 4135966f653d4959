package dev.warren.spring.boot;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class SupportedVersionTest {
    @Test
    void only_versions_before_3_4_4_are_refused() {
        for (String old : List.of("2.7.18", "3.3.13", "3.4.3")) {
            assertThatThrownBy(() -> SupportedVersion.require(old)).hasMessageContainingAll("3.4.4", old);
        }
        assertThatNoException()
                .isThrownBy(() -> List.of("3.4.4", "3.4.13", "3.10.1", "10.0.0").forEach(SupportedVersion::require));
    }
}
