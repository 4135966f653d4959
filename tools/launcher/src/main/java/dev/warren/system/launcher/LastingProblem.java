package dev.warren.system.launcher;

import org.jspecify.annotations.NullMarked;

/** Decides which problems of a starting service are shown. A normal start also passes through states that are not ready. */
@NullMarked
final class LastingProblem {
    private boolean hadProblem;
    private String shown = "";

    /**
     * Returns whether the problem is to be shown: the previous check has also found one, and its text is new.
     *
     * @param problem the result of the latest check; empty if that found none
     */
    boolean isNews(String problem) {
        boolean news = hadProblem && !problem.isEmpty() && !problem.equals(shown);
        hadProblem = !problem.isEmpty();
        if (news || !hadProblem) {
            shown = problem;
        }
        return news;
    }
}
