package dev.warren.system.launcher;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.internal.amqp.ServiceNeeds;
import dev.warren.local.errors.LocalException;
import dev.warren.system.shop.Service;
import dev.warren.system.topology.MissingLines;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.Optional;

/** Compares a service's {@code service.yml} with the needs that its code has reported at its start. */
public record StaleDescription(Home home, Service service) {

    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** Returns whether the broker refuses something that the service cannot work without. */
    boolean isRefused() {
        return missing().filter(MissingLines::areRequired).isPresent();
    }

    /** @throws LocalException {@code STALE_DESCRIPTION} */
    void failIfRefused() {
        if (isRefused()) {
            throw new LocalException("STALE_DESCRIPTION", advice().orElseThrow());
        }
    }

    /** Returns empty if the file lacks nothing, or if the service has not reported its needs. */
    public Optional<String> advice() {
        return missing()
                .filter(it -> !it.lines().isEmpty())
                .map(it ->
                        "the code of %s uses more than %s allows. Add these lines, in place of any with the same keys, and run ./warren restart %1$s%s:%n%n%s%n"
                                .formatted(
                                        service.label(),
                                        service.described().folder().resolve("service.yml"),
                                        new Handover(home, service).exists() ? " --ide" : "",
                                        String.join("\n", it.lines())));
    }

    private Optional<MissingLines> missing() {
        try {
            String text = Files.readString(home.needs(service));
            ServiceNeeds latest = null;
            // The service may be writing the last line.
            for (String line :
                    text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
                ServiceNeeds needs = JSON.readValue(line, ServiceNeeds.class);
                latest = needs.name().equals(service.label()) ? needs : latest;
            }
            return Optional.ofNullable(latest).map(it -> new MissingLines(service.described(), it));
        } catch (NoSuchFileException notReported) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(home.needs(service) + " cannot be read", e);
        }
    }
}
