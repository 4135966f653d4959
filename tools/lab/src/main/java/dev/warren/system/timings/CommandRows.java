package dev.warren.system.timings;

import dev.warren.system.timings.Row.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The commands, each from the start of the script until it exits with 0. */
final class CommandRows {

    /** The commands without a row, by their reason. */
    static final Map<String, List<String>> LEFT_OUT = Map.of(
            "starts or stops processes", List.of("up", "down", "restart", "after-restore"),
            "needs no running shop",
                    List.of("documents", "fixture", "new", "release", "site", "test", "topology", "simulate"),
            "is a benchmark or a long test", List.of("bench", "chaos", "contest", "crash-matrix", "timings"),
            "needs simulated payments", List.of("demo", "tour"),
            "never ends; the rows of GET /events time its feed", List.of("watch"),
            "needs an added service that has lost events", List.of("gaps recover", "gaps dismiss"));

    static final List<Row> ALL = List.of(
            once("check --quiet-for 0").in(Stage.CONSISTENT),
            read("status"),
            read("orders find {customer} --limit {limit}").withLarge("200 orders"),
            read("orders waiting"),
            once("orders resend {newCause}"),
            read("record --order {order}"),
            read("replay --from {start} --to {end} --to-queue order-service.events --dry-run"),
            read("reconcile --from {start} --to {end}").withLarge("the first real orders"),
            read("logs --order {order}"),
            read("prices export"),
            once("prices import {newPriceFile}").withLarge("10,000 prices"),
            once("emails resend --from {newFailure} --yes"),
            once("dead-letters list --limit {limit}").withLarge("200 letters"),
            once("dead-letters show {letter}"),
            once("dead-letters forecast --type {type}"),
            once("dead-letters redrive {newRepaired}"),
            once("dead-letters discard {newLetter} --reason timed"),
            once("gaps list"),
            once("listener add timed --events order.confirmed.v1"),
            once("listener list"),
            once("listener redrive timed"),
            once("listener remove {newListener}"),
            once("settings set orders.open-limit {number}"),
            once("settings unset {newSetting}"),
            once("settings list"),
            once("settings history"),
            once("token --operator"));

    private CommandRows() {}

    private static Row read(String arguments) {
        return once(arguments).in(Stage.READ);
    }

    private static Row once(String arguments) {
        return new Row("warren " + arguments, Stage.LAST, null, inputs -> {
            var words = new ArrayList<String>();
            for (String word : arguments.split(" ", -1)) {
                words.add(inputs.fill(word));
            }
            return () -> inputs.data.shop.warren(words).length();
        });
    }
}
