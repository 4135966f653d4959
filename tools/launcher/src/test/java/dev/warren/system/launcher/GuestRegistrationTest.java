package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.internal.support.Participant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuestRegistrationTest {

    private static final Participant DEPOT = new Participant("depot-service", "depot", Set.of(), Set.of());

    @TempDir
    Path logs;

    private GuestRegistration registration;

    @BeforeEach
    void startAfterAnEarlierRefusal() throws IOException {
        refuse("depot", "409 NAME_TAKEN");
        registration = new GuestRegistration(List.of(logs.resolve("registry"), logs.resolve("absent")), Duration.ZERO);
    }

    @Test
    void a_service_that_the_registry_refused_fails_the_start() throws IOException {
        refuse("depot", "401 TOKEN_MISSING");

        assertThatThrownBy(() -> await(false))
                .hasMessageContainingAll("REGISTRATION_REFUSED", "depot-service", "401 TOKEN_MISSING");
    }

    @AfterEach
    void close() {
        registration.close();
    }

    @Test
    void a_refusal_is_found_after_the_log_was_rotated() throws IOException {
        refuse("depot", "403 NOT_YOURSELF");
        Files.move(logs.resolve("registry"), logs.resolve("registry.1"));
        refuse("another", "401 TOKEN_MISSING");

        assertThatThrownBy(() -> await(false)).hasMessageContaining("403 NOT_YOURSELF");
    }

    @Test
    void a_refusal_does_not_matter_once_the_service_is_listed() throws IOException {
        refuse("depot-service", "401 TOKEN_EXPIRED");

        assertThat(await(true)).isTrue();
    }

    @Test
    void a_service_that_never_registers_is_not_blamed_for_other_refusals() throws IOException {
        refuse("depots", "403 NOT_YOURSELF");

        assertThat(await(false)).isFalse();
    }

    private boolean await(boolean isListed) {
        return registration.await(DEPOT, logs.resolve("depot"), () -> isListed);
    }

    private void refuse(String name, String answer) throws IOException {
        Files.writeString(
                logs.resolve("registry"),
                "WARN  RefusedRegistrations REGISTRATION_REFUSED: %s was refused with %s request=1%n"
                        .formatted(name, answer),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }
}
