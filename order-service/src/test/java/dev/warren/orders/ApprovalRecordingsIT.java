package dev.warren.orders;

import dev.warren.local.fixtures.FixtureTest;
import dev.warren.local.fixtures.Flow;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** Shows that {@code ./warren fixture} can replay an order that needed approval. */
@Tag("slow")
class ApprovalRecordingsIT extends FixtureTest {

    ApprovalRecordingsIT() {
        super(new OrderStage(), read("free-and-granted-twice"), read("refused"), read("shipped-and-returned"));
    }

    private static Flow read(String name) {
        return Flow.read(Path.of("src/test/resources/approvals", name + ".jsonl"));
    }
}
