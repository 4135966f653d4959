package dev.warren.extras.registry;

import dev.warren.edge.discovery.InstanceSource;
import dev.warren.edge.problem.ProblemException;
import dev.warren.internal.requests.RegistryEvent.Heartbeat;
import dev.warren.messaging.registry.Profile;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.core.annotation.Nullable;
import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The details of an instance to register. Requests are forwarded to the address from which the registration was sent.
 *
 * @param ready Whether the instance is ready to receive requests. The default is true.
 * @param checksTokens Whether the instance verifies the token of each request that needs one. The default is false, so
 *     that a secured shop forwards only an operator's requests to it.
 * @param renewSeconds The number of seconds until the instance renews its registration. The default is 5.
 * @param openapi The location of the service's OpenAPI document, as a URL or as a path on the gateway.
 * @param asyncapi The location of the service's AsyncAPI document, as a URL or as a path on the gateway.
 */
@Introspected
record Registration(
        @NotNull(message = "must be present") @Min(1) @Max(65_535)
        Integer port,

        @Nullable @Pattern(regexp = "[!-~]{1,64}", message = "must be 1 to 64 visible ASCII characters")
        String version,

        @Nullable Boolean ready,
        @Nullable Boolean checksTokens,
        @Nullable @Min(1) @Max(20) Integer renewSeconds,

        @Nullable @Size(max = MOST_TYPES) @ArraySchema(schema = @Schema(pattern = TYPE))
        List<String> publishes,

        @Nullable @Size(max = MOST_TYPES) @ArraySchema(schema = @Schema(pattern = TYPE))
        List<String> consumes,

        @Nullable @Size(max = MOST_TYPES) @ArraySchema(schema = @Schema(pattern = TYPE))
        List<String> answers,

        @Nullable @Pattern(regexp = LINK, message = LINK_RULE)
        String openapi,

        @Nullable @Pattern(regexp = LINK, message = LINK_RULE)
        String asyncapi) {

    static final int MOST_TYPES = 100;
    static final String TYPE = "^[a-z0-9.-]{1,100}$";
    static final String LINK = "(/|https?://)[!-~]{1,200}";
    static final String LINK_RULE = "must be /, http:// or https:// followed by 1 to 200 visible ASCII characters";

    Heartbeat heartbeat(UUID id, String service, String address, Instant startedAt) {
        var documents = new HashMap<String, String>();
        Optional.ofNullable(openapi).ifPresent(link -> documents.put("openapi", link));
        Optional.ofNullable(asyncapi).ifPresent(link -> documents.put("asyncapi", link));
        var profile = new Profile(
                ready == null || ready,
                true,
                types("publishes", publishes),
                types("consumes", consumes),
                types("answers", answers),
                documents,
                false,
                Boolean.TRUE.equals(checksTokens));
        return new Heartbeat(
                id,
                service,
                address,
                port,
                version == null ? "unknown" : version,
                startedAt,
                Duration.ofSeconds(renewSeconds == null ? 5 : renewSeconds),
                InstanceSource.routesOf(service),
                profile,
                -1);
    }

    private static List<String> types(String field, @Nullable List<String> types) {
        if (types == null) {
            return List.of();
        }
        for (String type : types) {
            if (type == null || !type.matches(TYPE)) {
                throw ProblemException.invalid(field, type, "must contain only message types such as order.placed.v2");
            }
        }
        return types;
    }
}
