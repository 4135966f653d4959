package dev.warren.system.launcher;

import dev.warren.internal.support.Participant;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * Finds out whether the registry accepts a custom service that registers over HTTP. Such a service reports that it is
 * ready either way, and one that only consumes events never registers, so only the registry's log shows a refusal.
 */
final class GuestRegistration implements AutoCloseable {

    /** One renewal at the default interval, in case the first attempt came before the registry was up. */
    static final Duration GRACE = Duration.ofSeconds(6);

    private static final Pattern REFUSAL = Pattern.compile("REGISTRATION_REFUSED: (\\S+) was refused with (\\d+ \\w+)");

    /** Each log with the text that was read from it. */
    private final Map<RotatingLog, StringBuilder> logs = new LinkedHashMap<>();

    private final Duration grace;

    /** @param registryLogs what they contain already is about earlier starts */
    GuestRegistration(List<Path> registryLogs, Duration grace) {
        for (Path log : registryLogs) {
            try {
                logs.put(RotatingLog.fromEnd(log, 0), new StringBuilder());
            } catch (IOException e) {
                throw new UncheckedIOException(log + " cannot be read", e);
            }
        }
        this.grace = grace;
    }

    /**
     * Blocks for the grace period at most.
     *
     * @return false if the service has not tried to register
     * @throws LocalException {@code REGISTRATION_REFUSED}
     */
    boolean await(Participant guest, Path guestLog, BooleanSupplier isListed) {
        if (Await.until(grace, isListed)) {
            return true;
        }
        Optional<String> refusal = refusal(guest);
        if (refusal.isPresent()) {
            throw new LocalException(
                    "REGISTRATION_REFUSED",
                    ("the service registry refused %s with %s, so the gateway cannot reach it. It must register under"
                                    + " an unused name and, with --secure, send the token in the variable TOKEN. From %s:%s")
                            .formatted(guest.name(), refusal.get(), guestLog, StartLog.cause(guestLog, 0)));
        }
        return false;
    }

    private Optional<String> refusal(Participant guest) {
        logs.forEach((log, text) -> text.append(readNew(log)));
        return logs.values().stream()
                .flatMap(text -> REFUSAL.matcher(text).results())
                .filter(line -> List.of(guest.name(), guest.noun()).contains(line.group(1)))
                .map(line -> line.group(2))
                .reduce((earlier, later) -> later);
    }

    private static String readNew(RotatingLog log) {
        try {
            return new String(log.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("The log of the registry cannot be read", e);
        }
    }

    @Override
    public void close() {
        try {
            for (RotatingLog log : logs.keySet()) {
                log.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The log of the registry cannot be closed", e);
        }
    }
}
