package dev.warren.system.timings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.timings.Results.Cell;
import dev.warren.system.timings.Row.Stage;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResultsTest {

    @Test
    void a_read_is_marked_if_it_takes_over_twice_as_long_for_the_same_answer() {
        assertThat(line(new Timing(2, 100), new Timing(4.2, 105))).contains("| 2.0 | 100 | 4.2 | 2.1 SLOW |");
        assertThat(line(new Timing(2, 100), new Timing(4, 100))).contains("| 2.0 | 100 | 4.0 | 2.0 |");
        assertThat(line(new Timing(2, 100), new Timing(20, 1000))).contains("| 20.0 | 10.0 (1000 bytes) |");
    }

    private static String line(Timing before, Timing after) {
        var row = new Row("GET /orders", Stage.READ, null, inputs -> () -> 0);
        var results = new Results();
        results.add(new Cell(row, false, false), before);
        results.add(new Cell(row, false, true), after);
        return results.lines(List.of(row)).get(2);
    }
}
