package dev.warren.console;

import dev.warren.Operations;
import dev.warren.Warren;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;

/** An authorized call of the API. */
record Call(Warren warren, Parameters parameters, String actor) {

    /** The response of a change that has nothing to return. */
    static final Object DONE = Map.of();

    /** Returns the body of the response. */
    @FunctionalInterface
    interface Route {
        Object answer(Call call) throws SQLException, InterruptedException;
    }

    Operations operations() {
        return warren.operations();
    }

    UUID id() {
        return Parameters.required("id", parameters.uuid("id"));
    }
}
