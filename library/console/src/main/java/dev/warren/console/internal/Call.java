package dev.warren.console.internal;

import dev.warren.Warren;
import dev.warren.internal.spi.Operations;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** An authorized call of the API. */
record Call(Warren warren, Parameters parameters, String actor) {

    /** The response of a change that has nothing to return. */
    static final Object DONE = Map.of();

    /** Returns the body of the response. */
    @FunctionalInterface
    interface Answer {
        Object to(Call call) throws SQLException, InterruptedException;
    }

    /**
     * @param name the method and the path
     * @param parameters all that it accepts
     */
    record Route(String name, Answer answer, List<String> parameters) {

        Route(String name, Answer answer, String... parameters) {
            this(name, answer, List.of(parameters));
        }
    }

    Operations operations() {
        return warren.unwrap(Operations.class);
    }

    UUID id() {
        return Parameters.required("id", parameters.uuid("id"));
    }
}
