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

    /** A visited state. It keeps only the way to it, from which a counterexample replays the state. */
    private static final class Node {
        final @Nullable Node parent;
        final int move;
        final int depth;
        final long[] options;

        /** The next state that has the same facts and is not covered. */
        @Nullable
        Node sibling;

        boolean isCovered;

        @Nullable
        Edge reliablyReachedFrom;

        boolean hasReliableMove;
        boolean canEnd;

        Node(@Nullable Node parent, int move, long[] options) {
            this.parent = parent;
            this.move = move;
            this.options = options;
            depth = parent == null ? 0 : parent.depth + 1;
        }

        boolean covers(Node other) {
            for (int index = 0; index < other.options.length; index++) {
                if (index >= options.length || (other.options[index] & ~options[index]) != 0) {
                    return false;
                }
            }
            return true;
        }

        void reliablyLeadsTo(Node target) {
            hasReliableMove = true;
            target.reliablyReachedFrom = new Edge(this, target.reliablyReachedFrom);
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
     * @throws AssertionError for the first fault
     * @throws Budget.ExceededException if the search does not finish
     */
    Verification explore(Budget budget) {
        W initial = space.initial();
        StateSpace.Key key = space.key(initial);
        add(key.facts(), new Node(null, -1, key.options().toLongArray()), initial);
        while (!frontier.isEmpty()) {
            var next = frontier.remove();
            if (!next.getKey().isCovered) {
                expand(next.getKey(), next.getValue(), budget);
            }
        }
        requireEveryStateCanEnd();
        return new Verification(name, nodes.size(), transitions, statesAtBound, bounds, assumptions);
    }

    boolean hasSeenEnd() {
        return hasSeenEnd;
    }

    private void add(Object facts, Node node, W world) {
        Node last = node;
        for (Node other = seen.put(facts, node); other != null; other = other.sibling) {
            if (!node.covers(other)) {
                last.sibling = other;
                last = other;
            } else if (other.depth == node.depth) {
                // One that is nearer to the start is still expanded, to keep the way to a fault the shortest.
                other.isCovered = true;
                other.reliablyLeadsTo(node);
            }
        }
        last.sibling = null;
        nodes.add(node);
        frontier.add(Map.entry(node, world));
    }

    private void expand(Node node, W world, Budget budget) {
        boolean isAtBound = false;
        boolean hasEnded = space.hasEnded(world);
        hasSeenEnd |= hasEnded;
        node.canEnd = hasEnded;
        List<Move<W>> moves = space.moves(world);
        for (int index = 0; index < moves.size(); index++) {
            Move<W> move = moves.get(index);
            if (move.kind().isExcluded()) {
                isAtBound = true;
                // What lies beyond a bound is unknown, so it is no evidence that the saga is stuck.
                node.canEnd |= move.kind() == Move.Kind.BEYOND_BOUNDS;
            } else {
                follow(node, index, move);
                if (nodes.size() > budget.states() || space.work() > budget.work()) {
                    throw new Budget.ExceededException(name, Math.min(nodes.size(), budget.states()), node.depth);
                }
            }
        }
        statesAtBound += isAtBound ? 1 : 0;
    }

    private void follow(Node node, int index, Move<W> move) {
        transitions++;
        W world;
        try {
            world = move.result().get();
        } catch (RuntimeException e) {
            throw failure(e, replay(node).thenFailing(index, e));
        }
        StateSpace.Key key = space.key(world);
        var reached = new Node(node, index, key.options().toLongArray());
        Node target = seen.get(key.facts());
        while (target != null && !target.covers(reached)) {
            target = target.sibling;
        }
        if (target == null) {
            target = reached;
            add(key.facts(), target, world);
            try {
                space.check(world);
            } catch (Finding finding) {
                throw failure(finding, target);
            }
        }
        if (move.kind() == Move.Kind.RELIABLE) {
            node.reliablyLeadsTo(target);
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
