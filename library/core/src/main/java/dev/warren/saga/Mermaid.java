package dev.warren.saga;

import dev.warren.messaging.Settings;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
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
        List<String> exits = List.of("started -->");
        for (int i = 0; i < model.stages().size(); i++) {
            List<Step<T>> stage = model.stages().get(i);
            for (Step<T> step : stage) {
                line("%s[\"%s\"]", id("step", step), describe(step));
                exits.forEach(exit -> line("%s %s", exit, id("step", step)));
            }
            exits = stage.stream().map(this::arrowFrom).toList();
            if (stage.size() > 1) {
                String join = "join" + i;
                line("%s((all))", join);
                exits.forEach(exit -> line("%s %s", exit, join));
                exits = List.of(join + " -->");
            }
        }
        line("completed([\"%s\"])", label("completed", published(model.onSuccess())));
        exits.forEach(exit -> line("%s completed", exit));
    }

    private String describe(Step<T> step) {
        return label(
                step.name() + (step.condition() == null ? "" : " (conditional)"),
                step.action() == null ? "wait" : describe(step.action()));
    }

    private String describe(Step.Action<T> action) {
        return (action instanceof Step.Call<T> ? "call " : "publish ") + action.label();
    }

    private String arrowFrom(Step<T> step) {
        Class<?> reply = step.completedBy();
        return id("step", step) + (reply == null ? " -->" : " -->|\"%s\"|".formatted(reply.getSimpleName()));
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
                                    describe(step.compensation().action())));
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
        if (!refusals.isEmpty()) {
            line("%s -.->|\"%s\"| %s", id("step", step), refusals, afterRefusal);
        }
        if (step.waits() && step.timeout() != null) {
            line("%s -.->|\"timeout %s\"| %s", id("step", step), Settings.written(step.timeout()), afterTimeout);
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
