package dev.warren.system.people;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** What happened in a history, in words. */
final class Story {

    /** The moves that were accepted. */
    final Set<Move> moves = EnumSet.noneOf(Move.class);

    private final List<String> lines = new ArrayList<>();

    void add(String line) {
        lines.add(line);
    }

    int length() {
        return lines.size();
    }

    @Override
    public String toString() {
        return String.join("\n", lines);
    }
}
