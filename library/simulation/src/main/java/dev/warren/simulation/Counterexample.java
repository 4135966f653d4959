package dev.warren.simulation;

import dev.warren.messaging.Decider;
import dev.warren.saga.SagaInput;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a path through a {@link StateSpace} as the source of a {@link Story} that fails at its end. */
final class Counterexample<W> {

    private static final String NEXT_ARGUMENT = "\n                ";

    private final StateSpace<W> space;
    private final JavaSource source = new JavaSource();
    private final List<String> lines = new ArrayList<>();
    private Instant now = Story.START_TIME;
    private int moves;
    private W world;
    private Story<?, Object, ?> story;

    @SuppressWarnings("unchecked") // the inputs of the moves are those of the space's decider
    Counterexample(StateSpace<W> space) {
        this.space = space;
        world = space.initial();
        story = Story.of((Decider<?, ?, Object, ?>) space.decider());
    }

    /** Makes the move with this index. */
    void then(int index) {
        Move<W> move = write(index);
        world = move.result().get();
        if (move.input() != null) {
            story = story.at(now).when(move.input());
        }
    }

    private Move<W> write(int index) {
        Move<W> move = space.moves(world).get(index);
        lines.add("// %s. %s %s".formatted(++moves, move.actor(), move.action()).replaceAll("\\R|\\\\", " "));
        if (move.input() != null) {
            Instant time = space.timeOf(world, move);
            if (!time.equals(now)) {
                now = time;
                lines.add(".at(%s)".formatted(source.of(time)));
            }
            lines.add(
                    move.input() instanceof SagaInput.Received reply
                            ? ".whenConsumed(%s, 1)".formatted(source.of(reply.event()))
                            : ".when(%s)".formatted(source.of(move.input())));
        }
        return move;
    }

    /** Ends the story with a move that has no next state, because the decider throws or its decision breaks a rule. */
    String thenFailing(int index, RuntimeException failure) {
        Object input = write(index).input();
        if (input != null) {
            try {
                story = story.at(now).given(input);
            } catch (AssertionError | RuntimeException failsInTheStoryToo) {
                lines.removeLast();
                return end(".given(%s)".formatted(source.of(input)));
            }
        }
        return expecting(failure instanceof Finding finding ? finding : new Finding(failure.toString()));
    }

    /** Ends a story whose last state breaks a rule. */
    String expecting(Finding finding) {
        String fault = finding.getMessage();
        if (finding.condition != null) {
            return end(".expectThat(%s,%sstate -> %s)"
                    .formatted(source.of("this is fixed: " + fault), NEXT_ARGUMENT, finding.condition));
        }
        return end(Stream.of(fault, story.describeState(), story.describeOutputs())
                .map(source::of)
                .collect(Collectors.joining("," + NEXT_ARGUMENT, ".expectFixed(", ")")));
    }

    private String end(String expectation) {
        lines.add(expectation + ";");
        String start = "%s.of(%s)".formatted(source.name(Story.class), space.storySubject(source));
        return "%s\n\n%s\n        %s".formatted(source.imports(), start, String.join("\n        ", lines));
    }
}
