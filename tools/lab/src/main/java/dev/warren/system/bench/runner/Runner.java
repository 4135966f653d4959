package dev.warren.system.bench.runner;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * Runs the rounds of every benchmark, and collects the samples. The subjects run throughout and are measured in turn,
 * so that a change in the speed of the machine affects them alike. The first failure ends the run.
 *
 * @param <S> what is measured, such as a shop or a contestant
 * @param <T> the result of measuring one subject once
 */
public final class Runner<S, T> {

    /** Work that is not measured, such as a warm-up. */
    public interface Preparation<S> {
        void run(S subject) throws Exception;
    }

    /** Measures one subject once. */
    public interface Scenario<S, T> {
        T measure(S subject) throws Exception;
    }

    private final List<S> subjects;
    private final IntPredicate needsMore;
    private final Map<S, Map<String, List<T>>> samples = new HashMap<>();
    private int rotation;
    private int finishedRounds;

    public Runner(List<S> subjects, int rounds) {
        this(subjects, finished -> finished < rounds);
    }

    /** @param needsMore receives the number of finished rounds before each round */
    public Runner(List<S> subjects, IntPredicate needsMore) {
        this.subjects = subjects;
        this.needsMore = needsMore;
    }

    /** Makes each round begin with another subject. */
    public Runner<S, T> rotating() {
        rotation = 1;
        return this;
    }

    public void prepare(Preparation<S> preparation) throws Exception {
        for (S subject : subjects) {
            preparation.run(subject);
        }
    }

    /** Runs all rounds of one scenario, and returns the samples of the first subject. */
    public List<T> measure(String name, Scenario<S, T> scenario) throws Exception {
        measure(Map.of(name, scenario));
        return samples(subjects.getFirst(), name);
    }

    /** Runs all rounds. A round has each scenario once, in the map's order, and the subjects take turns within it. */
    public void measure(Map<String, Scenario<S, T>> scenarios) throws Exception {
        var order = new ArrayList<>(subjects);
        for (finishedRounds = 0; needsMore.test(finishedRounds); finishedRounds++) {
            for (var scenario : scenarios.entrySet()) {
                for (S subject : order) {
                    samples(subject, scenario.getKey()).add(scenario.getValue().measure(subject));
                }
            }
            Collections.rotate(order, rotation);
        }
    }

    /** Returns the number of the current round, from 1. */
    public int round() {
        return finishedRounds + 1;
    }

    /** Returns a subject's samples by scenario, in the order in which they were measured. */
    public Map<String, List<T>> samples(S subject) {
        return samples.computeIfAbsent(subject, _ -> new LinkedHashMap<>());
    }

    public List<T> samples(S subject, String scenario) {
        return samples(subject).computeIfAbsent(scenario, _ -> new ArrayList<>());
    }
}
