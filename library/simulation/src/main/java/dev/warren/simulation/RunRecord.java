package dev.warren.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What has happened in one run of a saga, apart from its steps. Immutable.
 *
 * @param updates the classes of the updates that have arrived
 * @param finalEvents the classes of the final events that were published
 * @param requests what each step has last sent for the first time, by the step's name
 */
record RunRecord(
        List<Class<?>> updates, List<Class<?>> finalEvents, int operatorActions, Map<String, Request> requests) {

    /**
     * @param number see {@code StepState.request()}
     * @param candidates the request, and the other events of its class in the same decision, because it may be any of them
     */
    record Request(int number, List<Object> candidates) {}

    static final RunRecord EMPTY = new RunRecord(List.of(), List.of(), 0, Map.of());

    RunRecord afterUpdate(Class<?> event) {
        return new RunRecord(plus(updates, event), finalEvents, operatorActions, requests);
    }

    RunRecord afterFinalEvent(Class<?> event) {
        return new RunRecord(updates, plus(finalEvents, event), operatorActions, requests);
    }

    RunRecord afterOperatorAction() {
        return new RunRecord(updates, finalEvents, operatorActions + 1, requests);
    }

    RunRecord afterRequest(String step, Request request) {
        var more = new HashMap<>(requests);
        more.put(step, request);
        return new RunRecord(updates, finalEvents, operatorActions, Map.copyOf(more));
    }

    RunRecord withoutRequests() {
        return new RunRecord(updates, finalEvents, operatorActions, Map.of());
    }

    private static List<Class<?>> plus(List<Class<?>> events, Class<?> event) {
        return Stream.concat(events.stream(), Stream.<Class<?>>of(event)).toList();
    }
}
