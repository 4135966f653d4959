package dev.warren.system.launcher;

import dev.warren.local.Await;
import dev.warren.local.LocalException;
import dev.warren.messaging.Participant;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds out whether the registry accepts a custom service that registers over HTTP. Such a service reports that it is
 * ready either way, and one that only consumes events never registers, so only the registry's log shows a refusal.
 */
final class GuestRegistration {

    /** One renewal at the default interval, in case the first attempt came before the registry was up. */
    static final Duration GRACE = Duration.ofSeconds(6);

    private static final Pattern REFUSAL = Pattern.compile("REGISTRATION_REFUSED: (\\S+) was refused with (\\d+ \\w+)");

    private final Map<Path, Long> logSizes;
    private final Duration grace;

    /** @param registryLogs what they contain already is about earlier starts */
    GuestRegistration(List<Path> registryLogs, Duration grace) {
        this.logSizes = registryLogs.stream()
                .collect(Collectors.toMap(log -> log, log -> log.toFile().length()));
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
                                    + " an unused name and, with --secure, send the token in the variable TOKEN. Last"
                                    + " lines of %s:%s")
                            .formatted(guest.name(), refusal.get(), guestLog, Detached.logTail(guestLog)));
        }
        return false;
    }

    private Optional<String> refusal(Participant guest) {
        return logSizes.entrySet().stream()
                .flatMap(log ->
                        REFUSAL.matcher(textAfter(log.getKey(), log.getValue())).results())
                .filter(line -> List.of(guest.name(), guest.noun()).contains(line.group(1)))
                .map(line -> line.group(2))
                .reduce((earlier, later) -> later);
    }

    private static String textAfter(Path log, long position) {
        if (!Files.exists(log)) {
            return "";
        }
        try (var file = FileChannel.open(log)) {
            return new String(Channels.newInputStream(file.position(position)).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(log + " cannot be read", e);
        }
    }
}
