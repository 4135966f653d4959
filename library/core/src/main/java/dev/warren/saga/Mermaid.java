package dev.warren.saga;

import dev.warren.internal.support.Settings;
import dev.warren.saga.StepFlow.Trait;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws a saga as a Mermaid flowchart: its steps with solid arrows, and the way back with dotted ones. */
final class Mermaid<T> {

    private final SagaModel<T> model;
    private final List<Step<T>> steps;
    private final StringBuilder text = new StringBuilder("flowchart TD\n");

    private Mermaid(SagaModel<T> model) {
        this.model = model;
        this.steps = model.steps();
    }

    static <T> String of(SagaModel<T> model) {
        var chart = new Mermaid<>(model);
        chart.drawSteps();
        chart.drawCompensations();
        return chart.text.toString();
    }

    private void drawSteps() {
        line(
                "started([\"%s\"])",
                label("start " + model.name(), names("on ", model.starts().keySet())));
        if (!model.updates().isEmpty()) {
            line(
                    "updates[\"%s\"] -.- started",
                    label("update the data", names("on ", model.updates().keySet())));
        }
        List<String> exits = List.of("started -->");
        var ofAlternatives = new ArrayList<String>();
        Step<T> head = null;
        for (int i = 0; i < model.stages().size(); i++) {
            List<Step<T>> stage = model.stages().get(i);
            Step<T> first = stage.getFirst();
            for (Step<T> step : stage) {
                line(step.flow().is(Trait.LOOP) ? "%s{\"%s\"}" : "%s[\"%s\"]", id("step", step), describe(step));
                exits.forEach(exit -> line("%s %s", exit, id("step", step)));
            }
            exits = stage.stream().flatMap(this::arrowsFrom).toList();
            if (stage.size() > 1) {
                String join = "join" + i;
                line("%s((all))", join);
                exits.forEach(exit -> line("%s %s", exit, join));
                exits = List.of(join + " -->");
            }
            ofAlternatives.addAll(exits);
            if (first.flow().is(Trait.HAS_ALTERNATIVE)) {
                exits = List.of(id("step", first) + " -->|\"refused or timeout\"|");
                continue;
            }
            exits = List.copyOf(ofAlternatives);
            ofAlternatives.clear();
            head = first.flow().is(Trait.LOOP) ? first : head;
            if (head != null
                    && (i + 1 == model.stages().size()
                            || model.stages().get(i + 1).getFirst().flow().loop() == null)) {
                String loop = id("step", head);
                exits.forEach(exit -> line("%s %s", exit, loop));
                exits = List.of(loop + " -->|\"done\"|");
                head = null;
            }
        }
        line("completed([\"%s\"])", label("completed", published(model.onSuccess())));
        exits.forEach(exit -> line("%s completed", exit));
    }

    private String describe(Step<T> step) {
        return label(
                step.name() + (step.isConditional() ? " (conditional)" : ""),
                step.describe()
                        + step.flow().reminders().stream()
                                .map(it -> "<br/>after %s: publish %s"
                                        .formatted(
                                                Settings.written(it.after()),
                                                it.type().getSimpleName()))
                                .collect(Collectors.joining()));
    }

    private Stream<String> arrowsFrom(Step<T> step) {
        Class<?> reply = step.completedBy();
        String success = id("step", step) + (reply == null ? " -->" : " -->|\"%s\"|".formatted(reply.getSimpleName()));
        return step.flow().onTimeout() == null || step.timeout() == null
                ? Stream.of(success)
                : Stream.of(
                        success,
                        "%s -->|\"timeout %s\"|".formatted(id("step", step), Settings.written(step.timeout())));
    }

    private void drawCompensations() {
        line("compensated([\"%s\"])", label("compensated", published(model.onFailure())));
        String earlier = "compensated";
        for (List<Step<T>> stage : model.stages()) {
            String beforeStage = earlier;
            for (Step<T> step : stage) {
                if (step.compensation() != null) {
                    String undo = id("undo", step);
                    line(
                            "%s[/\"%s\"/]",
                            undo,
                            label(
                                    "compensate " + step.name(),
                                    step.compensation().action().describe()));
                    line("%s -.-> %s", undo, earlier);
                    earlier = undo;
                }
            }
            for (Step<T> step : stage) {
                drawFailures(step, stage.size() > 1 ? earlier : beforeStage, earlier);
            }
        }
    }

    private void drawFailures(Step<T> step, String afterRefusal, String afterTimeout) {
        String refusals = step.isCall() ? "refused" : names("", step.failures().keySet());
        if (step.flow().is(Trait.HAS_ALTERNATIVE)) {
            return;
        }
        boolean isAfterPivot = step.flow().is(Trait.AFTER_PIVOT);
        if (!refusals.isEmpty()) {
            line("%s -.->|\"%s\"| %s", id("step", step), refusals, isAfterPivot ? "parked([parked])" : afterRefusal);
        }
        if (step.waits() && step.timeout() != null && step.flow().onTimeout() == null) {
            boolean isRetried = isAfterPivot || step.flow().is(Trait.PIVOT);
            line(
                    "%s -.->|\"timeout %s\"| %s",
                    id("step", step), Settings.written(step.timeout()), isRetried ? id("step", step) : afterTimeout);
        }
    }

    /** A step's name could be a keyword of Mermaid, such as {@code end}. */
    private String id(String kind, Step<T> step) {
        return kind + (steps.indexOf(step) + 1);
    }

    private String published(SagaModel.@Nullable Ending<T> ending) {
        return ending == null ? "" : "publish " + ending.type().getSimpleName();
    }

    private static String names(String prefix, Collection<Class<?>> events) {
        return events.isEmpty()
                ? ""
                : events.stream().map(Class::getSimpleName).collect(Collectors.joining(", ", prefix, ""));
    }

    private static String label(String title, String detail) {
        return detail.isEmpty() ? title : title + "<br/>" + detail;
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the library's class path
    private void line(String format, Object... values) {
        text.append("    ").append(format.formatted(values)).append('\n');
    }
}
