package dev.warren.edge.problem;

import java.util.Optional;

/**
 * Identifies the exceptions that are the caller's mistake. A service provides one as a bean. An exception that no such
 * bean explains is an internal error.
 */
@FunctionalInterface
public interface ProblemMapper {

    /** @return the problem to answer, typically {@link ProblemException#invalid}; empty if it is not the caller's mistake */
    Optional<ProblemException> explain(Throwable thrown);
}
