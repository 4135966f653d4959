package dev.warren.edge.paging;

import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import io.micronaut.core.convert.ArgumentConversionContext;
import io.micronaut.core.type.Argument;
import io.micronaut.http.HttpParameters;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.bind.binders.TypedRequestArgumentBinder;
import jakarta.inject.Singleton;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Which page of a list, newest first. A controller's method takes one as a parameter; it is read from the query: {@code limit}
 * (1 to 200, by default 50) and {@code cursor} (the {@code nextCursor} of the page before).
 *
 * @param limit how many items at most; ask the database for one more, see {@link Page#of}
 * @param after the last id of the page before: the page has the ids below it; empty for the first page
 */
public record PageRequest(int limit, Optional<UUID> after) {

    /** In the query. */
    public static final Set<String> PARAMETERS = Set.of("limit", "cursor");

    /**
     * A request header between the shop's services: the most characters that the caller accepts for all pages together.
     * A service that knows the list to be larger responds with 409, and any other ignores the header.
     */
    public static final String MAX_LIST_SIZE = "X-Warren-Max-List-Size";

    public static final int DEFAULT_LIMIT = 50;
    public static final int MAX_LIMIT = 200;

    public PageRequest {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw invalidLimit(String.valueOf(limit));
        }
    }

    /**
     * Reads the query's values, each null if it was not given.
     *
     * @throws ProblemException 400 {@code INVALID_LIMIT} or {@code INVALID_CURSOR}
     */
    public static PageRequest parse(@Nullable String limit, @Nullable String cursor) {
        return new PageRequest(
                limit == null ? DEFAULT_LIMIT : parseLimit(limit),
                Optional.ofNullable(cursor).map(Cursors::parse));
    }

    private static int parseLimit(String limit) {
        if (!limit.matches("[0-9]{1,9}")) {
            throw invalidLimit(limit);
        }
        return Integer.parseInt(limit);
    }

    private static ProblemException invalidLimit(String limit) {
        return new ProblemException(
                        HttpStatus.BAD_REQUEST,
                        Codes.INVALID_LIMIT,
                        "limit must be a whole number between 1 and %s".formatted(MAX_LIMIT))
                .at("limit", limit);
    }

    /** Makes {@link PageRequest} a parameter that controllers can have. */
    @Singleton
    static final class PageRequestBinder implements TypedRequestArgumentBinder<PageRequest> {

        @Override
        public Argument<PageRequest> argumentType() {
            return Argument.of(PageRequest.class);
        }

        @Override
        public BindingResult<PageRequest> bind(ArgumentConversionContext<PageRequest> context, HttpRequest<?> request) {
            HttpParameters query = request.getParameters();
            Optional<PageRequest> page = Optional.of(PageRequest.parse(query.get("limit"), query.get("cursor")));
            return () -> page;
        }
    }

    /** A cursor is an id in 22 characters that are opaque to the client. */
    static final class Cursors {

        private Cursors() {}

        static String of(UUID id) {
            ByteBuffer bytes =
                    ByteBuffer.allocate(16).putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
            return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
        }

        static UUID parse(String cursor) {
            try {
                byte[] bytes = Base64.getUrlDecoder().decode(cursor);
                if (bytes.length == 16) {
                    ByteBuffer buffer = ByteBuffer.wrap(bytes);
                    UUID id = new UUID(buffer.getLong(), buffer.getLong());
                    if (of(id).equals(cursor)) {
                        return id;
                    }
                }
            } catch (IllegalArgumentException notBase64) {
                // Reported below.
            }
            throw new ProblemException(
                            HttpStatus.BAD_REQUEST,
                            Codes.INVALID_CURSOR,
                            "cursor must be the unmodified nextCursor of the previous"
                                    + " page. Omit it for the first page")
                    .at("cursor", cursor);
        }
    }
}
