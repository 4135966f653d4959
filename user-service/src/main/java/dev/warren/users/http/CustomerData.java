package dev.warren.users.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.users.storage.Notes;
import io.micronaut.core.annotation.Introspected;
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
        List<Object> addresses,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Notes.Note> notes,
        List<Object> orders,
        List<Object> payments,
        List<Object> notifications) {

    /** Omits the personal data, because frameworks log response objects. */
    @Override
    public String toString() {
        return "CustomerData[user=%s]".formatted(user.id());
    }
}
