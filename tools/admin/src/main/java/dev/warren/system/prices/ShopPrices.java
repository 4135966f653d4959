package dev.warren.system.prices;

import static dev.warren.system.http.ServiceCalls.done;
import static dev.warren.system.http.ServiceCalls.parameter;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.errors.LocalException;
import dev.warren.orders.prices.Price;
import dev.warren.orders.prices.PriceChanges.Change;
import dev.warren.orders.prices.PriceChanges.Missing;
import dev.warren.system.http.Edge;
import dev.warren.system.prices.PriceFile.Contents;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.joda.money.CurrencyUnit;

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
     * @throws LocalException {@code PRICES_MISSING}, {@code PRICES_FREE}, {@code PRICES_AMBIGUOUS},
     *     {@code TAX_RATE_REQUIRED} or {@code PRICES_TOO_MANY}, before any change
     */
    public void importFrom(Contents file, Missing missing, boolean removesOthers, boolean allowsFree) {
        List<String> articles =
                file.prices().stream().map(Price::sku).sorted().distinct().toList();
        var listed = new ArrayList<Price>();
        // The shop's list can be the sum of many files, so only the SKUs of the other articles are kept.
        var others = new LinkedHashSet<String>();
        var taxed = new HashSet<CurrencyUnit>();
        Instant now = Instant.now();
        // The shop accepts or refuses one request as a whole, so a short file needs no check against other articles.
        boolean isShort =
                articles.size() <= MAX_READ_SINGLY && PriceRequests.bytes(file.prices()) <= PriceRequests.MAX_BYTES;
        if (removesOthers || !isShort) {
            forEach(Optional.empty(), it -> {
                if (it.isTaxed(now)) {
                    taxed.add(it.currency());
                }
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
        List<Change> changes = PriceImport.changes(listed, taxed, file.prices(), missing, now);
        if (!isShort) {
            sendInBatches(file.prices(), missing, changes);
        } else if (!changes.isEmpty()) {
            send(file.prices(), missing, changes);
        }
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
                PriceImport.lines(new Change(sku, before, List.of())).forEach(report);
                removed++;
            }
        }
        return removed;
    }

    private void sendInBatches(List<Price> file, Missing missing, List<Change> changes) {
        Map<String, List<Price>> bySku = file.stream().collect(Collectors.groupingBy(Price::sku));
        var prices = new ArrayList<Price>();
        int first = 0;
        int size = 0;
        for (int i = 0; i < changes.size(); i++) {
            List<Price> ofArticle = bySku.getOrDefault(changes.get(i).sku(), List.of());
            int bytes = PriceRequests.bytes(ofArticle);
            if (size + bytes > PriceRequests.MAX_BYTES) {
                send(prices, missing, changes.subList(first, i));
                prices.clear();
                first = i;
                size = 0;
            }
            prices.addAll(ofArticle);
            size += bytes;
        }
        send(prices, missing, changes.subList(first, changes.size()));
    }

    private void send(List<Price> prices, Missing missing, List<Change> changes) {
        done(() -> shop.post("/prices", PriceRequests.body(prices, missing)));
        changes.forEach(it -> PriceImport.lines(it).forEach(report));
    }
}
