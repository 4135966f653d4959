package dev.warren.users.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.edge.discovery.Addresses;
import dev.warren.edge.discovery.LiveInstances;
import dev.warren.edge.paging.PageRequest;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.messaging.UnavailableException;
import dev.warren.messaging.registry.Instance;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MutableHttpRequest;
import io.micronaut.http.client.HttpClient;
import io.micronaut.http.client.annotation.Client;
import io.micronaut.http.client.exceptions.HttpClientException;
import io.micronaut.http.client.exceptions.HttpClientResponseException;
import io.micronaut.http.client.exceptions.ReadTimeoutException;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Reads all of a user's items from a list of another service. It calls the service over HTTP with the caller's token,
 * so that the service decides what the caller may see. Thread-safe.
 */
@Singleton
final class RemoteLists {

    private static final Logger log = LoggerFactory.getLogger(RemoteLists.class);

    /** The largest pages of orders could exceed the client's limit for one response. */
    private static final int PAGE_SIZE = 100;

    /** The whole list is held in memory. */
    private static final int MOST_MEGABYTES = 8;

    private static final long MOST_CHARACTERS = MOST_MEGABYTES * 1_000_000L;

    private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(5);

    private final LiveInstances instances;
    private final Addresses addresses;
    private final HttpClient client;

    RemoteLists(LiveInstances instances, Addresses addresses, @Client("gateway") HttpClient client) {
        this.instances = instances;
        this.addresses = addresses;
        this.client = client;
    }

    /**
     * Returns each item as JSON, from the first instance that returns all pages. Blocks.
     *
     * @param authorization the caller's header, if any
     * @throws UnavailableException if no instance does
     * @throws ProblemException 409 if the list is too long
     */
    List<String> read(String service, String path, UUID user, @Nullable String authorization) {
        // A caller that registers an instance over HTTP can name any address, which must not get the token.
        List<Instance> candidates = instances.of(service).stream()
                .filter(it -> !it.profile().foreign())
                .sorted(Comparator.comparing(it -> !it.isHealthy()))
                .toList();
        String list = path + "?userId=" + user;
        for (Instance instance : candidates) {
            try {
                return read(instance, list, authorization);
            } catch (HttpClientException e) {
                if (e instanceof HttpClientResponseException refused
                        && refused.code() == HttpStatus.CONFLICT.getCode()) {
                    throw tooLong("the pages of GET " + list);
                }
                // The exception's message can quote the response.
                log.warn(
                        "Instance {} of {} did not list {} for a customer's export: {}",
                        instance.id(),
                        service,
                        path,
                        e instanceof HttpClientResponseException refused
                                ? "status " + refused.code()
                                : e.getClass().getSimpleName());
            }
        }
        throw new UnavailableException(service + " did not list " + path, Duration.ofSeconds(2), null);
    }

    private List<String> read(Instance instance, String list, @Nullable String authorization) {
        var items = new ArrayList<String>();
        long length = 0;
        String cursor = "";
        while (true) {
            var request = HttpRequest.GET(addresses.of(instance) + list + "&limit=" + PAGE_SIZE + cursor);
            if (cursor.isEmpty()) {
                request.header(PageRequest.MAX_LIST_SIZE, Long.toString(MOST_CHARACTERS));
            }
            JsonNode page = get(request, authorization);
            for (JsonNode item : page.required("items")) {
                items.add(item.toString());
                length += items.getLast().length();
            }
            requireWithinLimit(length, "the pages of GET " + list);
            if (page.required("nextCursor").isNull()) {
                return items;
            }
            cursor = "&cursor=" + page.get("nextCursor").asText();
        }
    }

    /** @throws ProblemException 409 if a list of this many characters is too long for an export */
    static void requireWithinLimit(long length, String alternative) {
        if (length > MOST_CHARACTERS) {
            throw tooLong(alternative);
        }
    }

    private static ProblemException tooLong(String alternative) {
        return new ProblemException(
                HttpStatus.CONFLICT,
                Codes.CONFLICT,
                "The customer's data exceeds the limit of %s MB for one list. Read %s instead"
                        .formatted(MOST_MEGABYTES, alternative));
    }

    private JsonNode get(MutableHttpRequest<?> request, @Nullable String authorization) {
        if (authorization != null) {
            request.header(HttpHeaders.AUTHORIZATION, authorization);
        }
        return Objects.requireNonNull(Mono.from(client.retrieve(request, JsonNode.class))
                .timeout(PAGE_TIMEOUT, Mono.error(ReadTimeoutException.TIMEOUT_EXCEPTION))
                .block());
    }
}
