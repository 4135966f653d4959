package dev.warren.system.prices;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.warren.events.ContractModule;
import dev.warren.orders.prices.Price;
import dev.warren.orders.prices.PriceChanges.Missing;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Prices in the JSON of the shop's API. An article's prices change together, so they must fit into one request. */
final class PriceRequests {
    /** A request can have 64 KiB. */
    static final int MAX_BYTES = 64 * 1024 - "{\"prices\":,\"missing\":\"remove\"}".length();

    private static final ObjectMapper JSON = JsonMapper.builder()
            .addModule(ContractModule.forEvents())
            .defaultPropertyInclusion(JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, null))
            .build();

    private PriceRequests() {}

    static JsonNode body(List<Price> prices, Missing missing) {
        return JSON.valueToTree(
                missing == Missing.REFUSE
                        ? Map.of("prices", prices)
                        : Map.of("prices", prices, "missing", missing.name().toLowerCase(Locale.ROOT)));
    }

    static List<Price> read(JsonNode items) {
        return List.of(JSON.convertValue(items, Price[].class));
    }

    static int bytes(List<Price> prices) {
        try {
            return JSON.writeValueAsBytes(prices).length;
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Describes the problem if the shop would refuse so many prices of one article. */
    static Optional<String> excess(List<Price> ofArticle) {
        return ofArticle.size() > 1 && bytes(ofArticle) > MAX_BYTES
                ? Optional.of(
                        "%s would have %s prices, which exceed the limit of 64 KiB for one article. Delete past periods, or shorten its name"
                                .formatted(ofArticle.getFirst().sku(), ofArticle.size()))
                : Optional.empty();
    }
}
