package dev.warren.events;

import java.util.List;
import java.util.UUID;

/** What somebody in support has typed. It may be personal data, which the text form leaves out. */
public record Search(String text) {
    /** As long as an address may be. */
    public static final int LONGEST = 254;

    /** An answer with one more hit says that the search must be narrowed. */
    public static final int MOST_HITS = 200;

    public Search {
        Checks.present("text", text);
        Checks.between("text length", text.codePointCount(0, text.length()), 1, LONGEST);
    }

    @Override
    public String toString() {
        return "Search[]";
    }

    /** What matches. */
    public record Hits(List<UUID> ids) {
        public Hits {
            ids = List.copyOf(Checks.present("ids", ids));
        }
    }
}
