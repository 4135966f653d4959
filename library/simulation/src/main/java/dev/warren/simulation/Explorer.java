package dev.warren.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Visits every state of a {@link StateSpace} breadth first, so the first path to a fault is a shortest one. */
final class Explorer<W> {

    static final int DEFAULT_MAX_STATES = 1_000_000;

    /** A visited state. It keeps only the way to it, from which a counterexample replays the state. */
    private static final class Node {
        final @Nullable Node parent;
        final int move;

        @Nullable
        Edge reliablyReachedFrom;

        boolean hasReliableMove;
        boolean canEnd;

        Node(@Nullable Node parent, int move) {
            this.parent = parent;
            this.move = move;
        }
    }

    private record Edge(Node from, @Nullable Edge next) {}

    private final String name;
    private final StateSpace<W> space;
    private final List<String> bounds;
    private final List<String> assumptions;
    private final Map<Object, Node> seen = new HashMap<>();
    private final List<Node> nodes = new ArrayList<>();
    private final Queue<Map.Entry<Node, W>> frontier = new ArrayDeque<>();
    private long transitions;
    private int statesAtBound;
    private boolean hasSeenEnd;

    Explorer(String name, StateSpace<W> space, List<String> bounds, List<String> assumptions) {
        this.name = name;
        this.space = space;
        this.bounds = bounds;
        this.assumptions = assumptions;
    }

    /**
     * @param advice how to reduce the number of states
     * @throws AssertionError for the first fault, or if there are more than {@code maxStates} states
     */
    Verification explore(int maxStates, String advice) {
        W initial = space.initial();
        add(space.key(initial), new Node(null, -1), initial);
        while (!frontier.isEmpty()) {
            var next = frontier.remove();
            expand(next.getKey(), next.getValue());
            if (nodes.size() > maxStates) {
                throw new AssertionError(("%s is not verified: the search stopped at its limit of %s states, without a"
                                + " finding so far. Raise maxStates(…), or %s%n%s")
                        .formatted(name, maxStates, advice, Verification.describe(bounds, assumptions)));
            }
        }
        requireEveryStateCanEnd();
        return new Verification(name, nodes.size(), transitions, statesAtBound, bounds, assumptions);
    }

    private void add(Object key, Node node, W world) {
        seen.put(key, node);
        nodes.add(node);
        frontier.add(Map.entry(node, world));
    }

    private void expand(Node node, W world) {
        boolean isAtBound = false;
        List<Move<W>> moves = space.moves(world);
        for (int index = 0; index < moves.size(); index++) {
            if (moves.get(index).kind() == Move.Kind.BEYOND_BOUNDS) {
                isAtBound = true;
            } else {
                follow(node, index, moves.get(index));
            }
        }
        boolean hasEnded = space.hasEnded(world);
        hasSeenEnd |= hasEnded;
        statesAtBound += isAtBound ? 1 : 0;
        // What lies beyond a bound is unknown, so it is no evidence that the saga is stuck.
        node.canEnd = hasEnded || isAtBound;
    }

    private void follow(Node node, int index, Move<W> move) {
        transitions++;
        W world;
        try {
            world = move.result().get();
        } catch (RuntimeException e) {
            throw failure(e, replay(node).thenFailing(index, e));
        }
        Object key = space.key(world);
        Node target = seen.get(key);
        if (target == null) {
            target = new Node(node, index);
            add(key, target, world);
            try {
                space.check(world);
            } catch (Finding finding) {
                throw failure(finding, target);
            }
        }
        if (move.kind() == Move.Kind.RELIABLE) {
            node.hasReliableMove = true;
            target.reliablyReachedFrom = new Edge(node, target.reliablyReachedFrom);
        }
    }

    private void requireEveryStateCanEnd() {
        var open = new ArrayDeque<>(nodes.stream().filter(it -> it.canEnd).toList());
        while (!open.isEmpty()) {
            for (Edge edge = open.remove().reliablyReachedFrom; edge != null; edge = edge.next()) {
                if (!edge.from().canEnd) {
                    edge.from().canEnd = true;
                    open.add(edge.from());
                }
            }
        }
        // A state without any way forward shows the cause better than the earlier states that lead to it.
        var stuck = nodes.stream().filter(it -> !it.canEnd).toList();
        for (Node node : stuck) {
            if (!node.hasReliableMove) {
                throw failure(new Finding("It can wait forever: it has not ended, and no timer is set"), node);
            }
        }
        if (!stuck.isEmpty()) {
            throw failure(new Finding("It may never end: from this state, it can repeat forever"), stuck.getFirst());
        }
        if (!hasSeenEnd) {
            throw new AssertionError("%s is not verified: it never ends within the bounds.%n%s"
                    .formatted(name, Verification.describe(bounds, assumptions)));
        }
    }

    private Counterexample<W> replay(Node node) {
        var path = new ArrayDeque<Integer>();
        for (Node at = node; at.parent != null; at = at.parent) {
            path.addFirst(at.move);
        }
        var story = new Counterexample<>(space);
        path.forEach(story::then);
        return story;
    }

    private AssertionError failure(Finding finding, Node node) {
        return failure(finding, replay(node).expecting(finding));
    }

    private AssertionError failure(RuntimeException cause, String story) {
        String what = cause instanceof Finding ? cause.getMessage() : "A function threw " + cause;
        return new AssertionError(
                "%s has a fault. %s.%n%nThe shortest sequence that shows it:%n%n%s%n%nFound after %s states.%n%s"
                        .formatted(name, what, story, nodes.size(), Verification.describe(bounds, assumptions)),
                cause);
    }
}
