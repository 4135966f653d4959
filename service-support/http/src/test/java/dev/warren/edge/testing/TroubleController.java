package dev.warren.edge.testing;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.problem.ProblemMapper;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.UnavailableException;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Factory;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.exceptions.HttpStatusException;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Everything that can go wrong below the edge. */
@Controller("/trouble")
class TroubleController {

    @Get("/{what}")
    String now(String what) throws Exception {
        throw switch (what) {
            case "unexpected" -> new IllegalStateException("dev.warren.Secret knows select * from users");
            case "error" -> throw new StackOverflowError("dev.warren.Secret");
            case "own-json" -> throw new AssertionError(new ObjectMapper().readTree("{"));
            case "no-connection" ->
                new IllegalStateException("no parcels", new SQLTransientConnectionException("pool is empty"));
            case "database-down" -> new IllegalStateException("no parcels", new SQLException("terminating", "57P01"));
            case "bad-sql" ->
                new IllegalStateException("no parcels", new SQLException("syntax error at select", "42601"));
            case "own-problem" ->
                new ProblemException(HttpStatus.UNPROCESSABLE_ENTITY, "KEY_REUSED", "use a new Idempotency-Key")
                        .at("Idempotency-Key", "a".repeat(1000));
            case "mistake" -> new Mistake("quantity", "must be 1 or more but was 0");
            case "status" -> new HttpStatusException(HttpStatus.TOO_MANY_REQUESTS, "dev.warren.Secret");
            default -> throw new AssertionError(what);
        };
    }

    @Get("/later")
    CompletionStage<String> later() {
        return CompletableFuture.supplyAsync(() -> {
            throw new IllegalStateException("dev.warren.Secret");
        });
    }

    @Get("/blocking")
    @ExecuteOn(TaskExecutors.BLOCKING)
    String blocking() {
        throw new IllegalStateException("dev.warren.Secret");
    }

    @Get("/unavailable")
    CompletionStage<String> unavailable() {
        return CompletableFuture.failedFuture(
                new UnavailableException("the outbox is full", Duration.ofMillis(2500), null));
    }

    @Get("/contradiction")
    CompletionStage<String> contradiction() {
        return CompletableFuture.failedFuture(new NonRetryableException("the order is confirmed"));
    }

    static final class Mistake extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        final String field;
        final String reason;

        Mistake(String field, String reason) {
            super(field + " " + reason);
            this.field = field;
            this.reason = reason;
        }
    }

    @Factory
    static class Beans {

        @Bean
        ProblemMapper mistakes() {
            return thrown -> thrown instanceof Mistake mistake
                    ? Optional.of(ProblemException.invalid(mistake.field, 0, mistake.reason))
                    : Optional.empty();
        }
    }
}
