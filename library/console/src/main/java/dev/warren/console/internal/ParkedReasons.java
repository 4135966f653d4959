package dev.warren.console.internal;

import dev.warren.Sagas;
import dev.warren.internal.deadletters.CauseGroup;
import dev.warren.saga.SagaInstance;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds out why the instances of a saga are parked. Blocks. */
record ParkedReasons(Sagas sagas, String saga) {

    /** Each costs two queries. */
    private static final int MOST_EXAMINED = 200;

    /** Returns empty if the instance is no longer parked. */
    private Optional<String> of(String key) throws SQLException {
        return sagas.find(saga, key).map(ParkedReasons::reason).filter(it -> !it.isEmpty());
    }

    /** Counts the instances by cause. Of a large group, it examines an evenly spread sample. */
    Map<String, Integer> count(List<String> keys) throws SQLException {
        var causes = new TreeMap<String, Integer>();
        int stride = Math.ceilDiv(keys.size(), MOST_EXAMINED);
        for (int i = 0; i < keys.size(); i += stride) {
            of(keys.get(i)).ifPresent(it -> causes.merge(CauseGroup.label(it), 1, Integer::sum));
        }
        return causes;
    }

    /** The rest of a problem's text is a stack trace. */
    static String reason(SagaInstance instance) {
        return instance.steps().values().stream()
                .filter(SagaRepairRoutes::needsRepair)
                .map(it ->
                        Objects.toString(it.problem(), "").lines().findFirst().orElse("no reason was recorded"))
                .distinct()
                .collect(Collectors.joining("; "));
    }
}
