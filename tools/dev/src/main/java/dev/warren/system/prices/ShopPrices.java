package dev.warren.system.prices;

import static dev.warren.system.launcher.Asking.done;
import static dev.warren.system.launcher.Asking.parameter;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.warren.events.ContractModule;
import dev.warren.orders.prices.Price;
import dev.warren.system.load.Edge;
import dev.warren.system.prices.PriceFile.Contents;
import dev.warren.system.prices.PriceImport.Change;
import dev.warren.system.prices.PriceImport.Missing;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The price list of a running shop.
 *
 * @param report receives a line for each price that has been added or removed, and a summary
 * @param notes receives a sentence about each article that was kept although others were removed
 */
public record ShopPrices(Edge shop, Consumer<String> report, Consumer<String> notes) {
    /** A request can have 64 KiB. */
    private static final int BYTES_AT_ONCE = 60_000;

    private static final ObjectMapper JSON = JsonMapper.builder()
            .addModule(ContractModule.forEvents())
            .defaultPropertyInclusion(JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, null))
            .build();

    public List<Price> all() {
        var all = new ArrayList<Price>();
        Optional<String> cursor = Optional.empty();
        do {
            String path = "/prices?limit=200" + parameter("cursor", cursor);
            JsonNode page = done(() -> shop.get(path));
            all.addAll(List.of(JSON.convertValue(page.get("items"), Price[].class)));
            cursor = Optional.ofNullable(page.get("nextCursor").textValue());
        } while (cursor.isPresent());
        return all;
    }

    /**
     * @param removesOthers whether to remove the articles that are not in the file
     * @param allowsFree whether the file may add a price of zero
     * @throws dev.warren.local.errors.LocalException {@code PRICES_MISSING}, {@code PRICES_FREE} or
     *     {@code PRICES_AMBIGUOUS}, before any change
     */
    public void importFrom(Contents file, Missing missing, boolean removesOthers, boolean allowsFree) {
        List<Price> listed = all();
        if (!allowsFree) {
            PriceImport.requireNothingNewIsFree(listed, file.prices());
        }
        apply(PriceImport.changes(listed, file.prices(), missing, Instant.now()));
        var articles = PriceImport.bySku(file.prices()).keySet();
        var others = PriceImport.bySku(listed);
        others.keySet().removeAll(articles);
        int count = removesOthers ? remove(others, file) : others.size();
        report.accept("Prices imported: %s. SKUs in the file: %s. Other SKUs %s: %s."
                .formatted(file.prices().size(), articles.size(), removesOthers ? "removed" : "kept", count));
    }

    /** Returns the number of articles that were removed. */
    private int remove(Map<String, List<Price>> others, Contents file) {
        int removed = 0;
        for (var article : others.entrySet()) {
            String sku = article.getKey();
            // A SKU in a row or sheet that was passed over may still be for sale.
            if (file.passedOver().contains(sku)) {
                notes.accept("Kept the prices of %s, which is in a row or sheet that was not imported.".formatted(sku));
            } else {
                done(() -> shop.delete("/prices?" + parameter("sku", Optional.of(sku))));
                new Change(article.getValue(), List.of()).lines().forEach(report);
                removed++;
            }
        }
        return removed;
    }

    /** All prices of an article go into one request, because a request replaces them. */
    private void apply(List<Change> changes) {
        var batch = new ArrayList<Change>();
        int size = 0;
        for (Change change : changes) {
            int bytes = bytes(change.after());
            if (size + bytes > BYTES_AT_ONCE) {
                send(batch);
                batch.clear();
                size = 0;
            }
            batch.add(change);
            size += bytes;
        }
        send(batch);
    }

    private static int bytes(List<Price> prices) {
        try {
            return JSON.writeValueAsBytes(prices).length;
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void send(List<Change> batch) {
        List<Price> prices = batch.stream().flatMap(it -> it.after().stream()).toList();
        done(() -> shop.post("/prices", JSON.valueToTree(Map.of("prices", prices))));
        batch.forEach(it -> it.lines().forEach(report));
    }
}
