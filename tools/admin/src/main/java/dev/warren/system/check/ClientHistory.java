package dev.warren.system.check;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Records the clients' requests and responses in an append-only file of JSON lines. Each line has reached the operating
 * system when its method returns, so it survives this process. A request without a response has an unknown outcome.
 * Thread-safe; each method blocks for one write.
 */
public final class ClientHistory implements AutoCloseable {

    private static final ObjectMapper JSON = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .serializationInclusion(JsonInclude.Include.NON_NULL)
            .build();

    private record Asked(long call, String client, Instant at, Call.Request request) {}

    private record Answered(long call, Call.Outcome outcome) {}

    private final BufferedWriter file;
    private long calls;

    private ClientHistory(BufferedWriter file) {
        this.file = file;
    }

    /** Creates the file. Its folder must exist, and the file must not. */
    public static ClientHistory create(Path file) throws IOException {
        return new ClientHistory(Files.newBufferedWriter(file, StandardOpenOption.CREATE_NEW));
    }

    /** Call this before sending the request. Returns the number under which its outcome is recorded. */
    public synchronized long invoke(String client, Call.Request request) {
        long call = ++calls;
        append(call, new Asked(call, client, Instant.now(), request));
        return call;
    }

    /** Records a response that showed this order. */
    public void ok(long call, UUID orderId, String status, boolean settled) {
        answered(call, new Call.Ok(Instant.now(), orderId, status, settled));
    }

    /** Records a refusal without effect, such as 400, 404, 409 or 422. */
    public void fail(long call, int status) {
        answered(call, new Call.Fail(Instant.now(), status));
    }

    /** Records an unknown outcome: a timeout, a reset or a 5xx response. */
    public void unknown(long call, String why) {
        answered(call, new Call.Unknown(why));
    }

    private synchronized void answered(long call, Call.Outcome outcome) {
        append(call, new Answered(call, outcome));
    }

    private void append(long call, Record line) {
        try {
            file.write(JSON.writeValueAsString(line));
            file.newLine();
            file.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write the client history for call " + call, e);
        }
    }

    /** Returns every call in the file, in the order of sending. A call that has no response yet is unknown. */
    public static List<Call> read(Path file) throws IOException {
        Map<Long, Call> calls = new LinkedHashMap<>();
        try (var lines = Files.newBufferedReader(file)) {
            for (String text = lines.readLine(); text != null; text = lines.readLine()) {
                var line = JSON.readTree(text);
                if (line.has("request")) {
                    var it = JSON.treeToValue(line, Asked.class);
                    var open = new Call.Unknown("no response was recorded");
                    calls.put(it.call(), new Call(it.call(), it.client(), it.at(), it.request(), open));
                } else {
                    var it = JSON.treeToValue(line, Answered.class);
                    calls.computeIfPresent(
                            it.call(),
                            (number, asked) ->
                                    new Call(number, asked.client(), asked.askedAt(), asked.request(), it.outcome()));
                }
            }
        }
        return new ArrayList<>(calls.values());
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
