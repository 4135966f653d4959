package dev.warren.system.prices;

import static dev.warren.system.launcher.Asking.done;
import static dev.warren.system.launcher.Asking.parameter;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.errors.LocalException;
import dev.warren.orders.prices.Price;
import dev.warren.system.load.Edge;
import dev.warren.system.prices.PriceFile.Contents;
import dev.warren.system.prices.PriceImport.Change;
import dev.warren.system.prices.PriceImport.Missing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The price list of a running shop.
 *
 * @param report receives a line for each price that has been added or removed, and a summary
 * @param notes receives a sentence about each article that was kept although others were removed
 */
public record ShopPrices(Edge shop, Consumer<String> report, Consumer<String> notes) {

    /** An import of more articles reads the whole list, which takes one request for 200 prices. */
    private static final int MAX_READ_SINGLY = 50;

    public List<Price> all() {
        var all = new ArrayList<Price>();
        forEach(Optional.empty(), all::add);
        return all;
    }

    private void forEach(Optional<String> sku, Consumer<Price> reader) {
        Optional<String> cursor = Optional.empty();
        do {
            String path = "/prices?limit=200" + parameter("sku", sku) + parameter("cursor", cursor);
            JsonNode page = done(() -> shop.get(path));
            PriceRequests.read(page.get("items")).forEach(reader);
            cursor = Optional.ofNullable(page.get("nextCursor").textValue());
        } while (cursor.isPresent());
    }

    /**
     * @param removesOthers whether to remove the articles that are not in the file
     * @param allowsFree whether the file may add a price of zero
     * @throws LocalException {@code PRICES_MISSING}, {@code PRICES_FREE}, {@code PRICES_AMBIGUOUS} or
     *     {@code PRICES_TOO_MANY}, before any change
     */
    public void importFrom(Contents file, Missing missing, boolean removesOthers, boolean allowsFree) {
        List<String> articles =
                file.prices().stream().map(Price::sku).sorted().distinct().toList();
        var listed = new ArrayList<Price>();
        // The shop's list can be the sum of many files, so only the SKUs of the other articles are kept.
        var others = new LinkedHashSet<String>();
        if (removesOthers || articles.size() > MAX_READ_SINGLY) {
            forEach(Optional.empty(), it -> {
                if (Collections.binarySearch(articles, it.sku()) >= 0) {
                    listed.add(it);
                } else if (removesOthers) {
                    others.add(it.sku());
                }
            });
        } else {
            articles.forEach(sku -> forEach(Optional.of(sku), listed::add));
        }
        if (!allowsFree) {
            PriceImport.requireNothingNewIsFree(listed, file.prices());
        }
        apply(PriceImport.changes(listed, file.prices(), missing, Instant.now()));
        String rest = removesOthers ? "removed: " + remove(others, file) : "were kept";
        report.accept("Prices imported: %s. SKUs in the file: %s. Other SKUs %s."
                .formatted(file.prices().size(), articles.size(), rest));
    }

    /** Returns the number of articles that were removed. */
    private int remove(Set<String> others, Contents file) {
        int removed = 0;
        for (String sku : others) {
            // A SKU in a row or sheet that was passed over may still be for sale.
            if (file.passedOver().contains(sku)) {
                notes.accept("Kept the prices of %s, which is in a row or sheet that was not imported.".formatted(sku));
            } else {
                var before = new ArrayList<Price>();
                forEach(Optional.of(sku), before::add);
                done(() -> shop.delete("/prices?" + parameter("sku", Optional.of(sku))));
                new Change(before, List.of()).lines().forEach(report);
                removed++;
            }
        }
        return removed;
    }

    private void apply(List<Change> changes) {
        var batch = new ArrayList<Change>();
        int size = 0;
        for (Change change : changes) {
            int bytes = PriceRequests.bytes(change.after());
            if (size + bytes > PriceRequests.MAX_BYTES) {
                send(batch);
                batch.clear();
                size = 0;
            }
            batch.add(change);
            size += bytes;
        }
        send(batch);
    }

    private void send(List<Change> batch) {
        List<Price> prices = batch.stream().flatMap(it -> it.after().stream()).toList();
        done(() -> shop.post("/prices", PriceRequests.body(prices)));
        batch.forEach(it -> it.lines().forEach(report));
    }
}
