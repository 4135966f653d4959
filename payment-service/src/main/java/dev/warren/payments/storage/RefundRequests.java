package dev.warren.payments.storage;

import static java.util.stream.Collectors.toUnmodifiableMap;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.warren.messaging.database.Row;
import dev.warren.payments.domain.RefundRequest;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The columns {@code refund_requests}, {@code refund_authors} and {@code return_claims}. They are not a part of
 * {@code details}, because an earlier release would drop them.
 */
final class RefundRequests {

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private RefundRequests() {}

    static @Nullable String write(Map<?, ?> requests) {
        return requests.isEmpty() ? null : JSON.valueToTree(requests).toString();
    }

    static Map<String, RefundRequest> read(Row row) throws SQLException {
        return read(row, "refund_requests", new TypeReference<>() {});
    }

    static Map<String, String> authors(Row row) throws SQLException {
        return read(row, "refund_authors", new TypeReference<>() {});
    }

    static @Nullable String writeClaims(Map<Integer, Money> claims) {
        var minor = new TreeMap<Integer, Long>();
        claims.forEach((number, amount) -> minor.put(number, amount.getAmountMinorLong()));
        return write(minor);
    }

    static Map<Integer, Money> claims(Row row, CurrencyUnit currency) throws SQLException {
        Map<Integer, Long> minor = read(row, "return_claims", new TypeReference<>() {});
        return minor.entrySet().stream()
                .collect(toUnmodifiableMap(Map.Entry::getKey, it -> Money.ofMinor(currency, it.getValue())));
    }

    private static <K, V> Map<K, V> read(Row row, String column, TypeReference<Map<K, V>> type) throws SQLException {
        String json = row.text(column);
        try {
            return json == null ? Map.of() : JSON.readValue(json, type);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(
                    "The column payments.%s cannot be parsed; it may have been modified outside the service"
                            .formatted(column),
                    e);
        }
    }
}
