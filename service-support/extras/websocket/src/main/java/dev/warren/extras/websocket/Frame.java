package dev.warren.extras.websocket;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A block of the feed as a message of the socket.
 *
 * @param id the position to resume from; null for a control event
 * @param data JSON; null for a heartbeat
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Frame(
        @Nullable String id,
        String event,
        @JsonRawValue @Nullable String data) {

    /** @param blocks whole server-sent events */
    static List<Frame> of(byte[] blocks) {
        return Stream.of(new String(blocks, StandardCharsets.UTF_8).split("\n\n"))
                .map(Frame::of)
                .toList();
    }

    static Frame of(String block) {
        var fields = new HashMap<String, String>();
        block.lines().map(line -> line.split(": ", 2)).forEach(field -> fields.put(field[0], field[1]));
        return new Frame(fields.get("id"), fields.getOrDefault("event", "here"), fields.get("data"));
    }
}
