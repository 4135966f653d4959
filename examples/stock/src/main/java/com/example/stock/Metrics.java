package com.example.stock;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;

/** Serves the metrics to operators. A secured shop forwards every caller's request to this service. */
@Controller
@ExecuteOn(TaskExecutors.BLOCKING)
class Metrics {

    private final PrometheusMeterRegistry meters;
    private final Operators operators;

    Metrics(PrometheusMeterRegistry meters, Operators operators) {
        this.meters = meters;
        this.operators = operators;
    }

    @Get(value = "/prometheus", produces = "text/plain; version=0.0.4")
    public String scrape(HttpRequest<?> request) {
        operators.require(request);
        return meters.scrape();
    }
}
