package dev.warren.users.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.users.storage.Notes;
import io.micronaut.core.annotation.Introspected;
import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The shop's data about one customer.
 *
 * @param addresses every delivery address, including those that were corrected
 * @param notes support's notes; returned only to operators
 * @param orders all of the customer's items of {@code GET /orders}
 * @param payments all of the customer's items of {@code GET /payments}
 * @param notifications all of the customer's items of {@code GET /notifications}
 */
@Introspected
record CustomerData(
        UserView user,

        @ArraySchema(schema = @Schema(ref = "#/components/schemas/Address"))
        List<Object> addresses,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Notes.Note> notes,

        @ArraySchema(schema = @Schema(ref = "#/components/schemas/OrderView"))
        List<Object> orders,

        @ArraySchema(schema = @Schema(ref = "#/components/schemas/PaymentSummary"))
        List<Object> payments,

        @ArraySchema(schema = @Schema(ref = "#/components/schemas/NotificationSummary"))
        List<Object> notifications) {

    /** Omits the personal data, because frameworks log response objects. */
    @Override
    public String toString() {
        return "CustomerData[user=%s]".formatted(user.id());
    }
}
