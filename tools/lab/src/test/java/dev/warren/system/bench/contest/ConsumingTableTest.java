package dev.warren.system.bench.contest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import org.junit.jupiter.api.Test;

class ConsumingTableTest {

    @Test
    void a_rate_is_compared_with_spring_and_with_the_ideal_of_a_waiting_handler() {
        var figures = JsonNodeFactory.instance.objectNode();
        var row = figures.putObject(ConsumingScenario.SLOW_HANDLER.name());
        row.putObject(ContestEntry.BASELINE).put("messagesPerSecond", 1_200);
        row.putObject("warren").put("messagesPerSecond", 1_440);

        assertThat(ConsumingTable.lines(figures))
                .map(line -> line.replaceAll(" +", " "))
                .anyMatch(line -> line.contains("| spring-amqp | 1,200 | 1.00 | 75 % |"))
                .anyMatch(line -> line.contains("| warren | 1,440 | 1.20 | 90 % |"));
    }
}
