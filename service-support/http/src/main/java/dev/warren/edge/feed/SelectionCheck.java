package dev.warren.edge.feed;

import dev.warren.edge.problem.ProblemException;

/** Refuses a filter whose reader would wait in vain. A service that has a feed provides one as a bean. */
@FunctionalInterface
public interface SelectionCheck {

    /**
     * May block.
     *
     * @throws ProblemException 400 {@code INVALID_VALUE} if one of the selected types can match no new event
     */
    void requireMatchable(Selection selection);
}
