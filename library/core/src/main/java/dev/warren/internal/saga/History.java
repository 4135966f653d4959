package dev.warren.internal.saga;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.saga.SagaInstance;
import dev.warren.saga.SagaStatus;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/** The format of the column {@code history}: one JSON array per line. */
final class History {

    /** The number of characters that are kept. */
    static final int LONGEST = 32_000;

    /**
     * Selects the column without the rest of an entry that was cut. SQL_ASCII counts bytes, so that rest can begin within
     * a character, which the server refuses to send.
     */
    static final String COLUMN = "substr(history, strpos(history || chr(10), chr(10))) as history";

    /** The prefixes of the actions that explain why a message has had no effect. */
    static final String IGNORED = "ignored: ";

    static final String KEPT = "kept: ";

    /** The prefix of an action that is also logged: a reply to a command that a restore has undone is not used. */
    static final String WARNING = "warning: ";

    private History() {}

    static String write(List<SagaInstance.HistoryEntry> entries) {
        return DataFormat.generate(json -> {
            json.setRootValueSeparator(null);
            for (var entry : entries) {
                json.writeRaw('\n');
                json.writeStartArray();
                json.writeNumber(entry.at().toEpochMilli());
                json.writeString(entry.input());
                json.writeString(entry.status().name());
                json.writeString(entry.step());
                for (String action : entry.actions()) {
                    json.writeString(action);
                }
                json.writeEndArray();
            }
        });
    }

    static List<SagaInstance.HistoryEntry> read(String text) {
        // What precedes the first line break is empty, or the rest of an entry that was cut.
        return text.lines().skip(1).map(DataFormat::parse).map(History::entry).toList();
    }

    private static SagaInstance.HistoryEntry entry(JsonNode line) {
        return new SagaInstance.HistoryEntry(
                Instant.ofEpochMilli(line.get(0).asLong()),
                line.get(1).asText(),
                SagaStatus.valueOf(line.get(2).asText()),
                line.get(3).textValue(),
                IntStream.range(4, line.size())
                        .mapToObj(i -> line.get(i).asText())
                        .toList());
    }
}
