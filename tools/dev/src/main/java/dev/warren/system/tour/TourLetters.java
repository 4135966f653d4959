package dev.warren.system.tour;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.local.errors.LocalException;
import dev.warren.system.load.Edge;
import dev.warren.system.load.Looking;
import java.io.IOException;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.StreamSupport;
import org.joda.money.CurrencyUnit;

/**
 * The dead letters that the tour itself brings about, as an operator handles them. Whatever else lies there is neither counted nor
 * touched.
 *
 * @param messages the ids of the messages that the tour has damaged
 */
record TourLetters(Edge door, Set<String> messages) {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PATH = "/services/user-service/dead-letters";

    /** All of them that are dead letters by now, whatever became of them; the newest first. */
    List<JsonNode> found() {
        var found = new ArrayList<JsonNode>();
        String cursor = "";
        while (cursor != null && found.size() < messages.size()) {
            JsonNode page = door.read(PATH + "?limit=200&type=" + Damage.TYPE + cursor);
            found.addAll(own(page.get("items")));
            cursor = page.get("nextCursor").isNull()
                    ? null
                    : "&cursor=" + page.get("nextCursor").asText();
        }
        return found;
    }

    List<JsonNode> own(Iterable<JsonNode> letters) {
        return StreamSupport.stream(letters.spliterator(), false)
                .filter(it -> messages.contains(it.get("messageId").asText()))
                .toList();
    }

    /** Sends one back after the other, the first being the canary, and ends at the first that fails again. */
    Redriven sendBack() throws IOException {
        List<String> ids = ids();
        for (int handled = 0; handled < ids.size(); handled++) {
            JsonNode letter = sendBack(ids.get(handled));
            if (!letter.get("status").asText().equals("HANDLED")) {
                String failure = "dead letter %s failed again: %s"
                        .formatted(
                                letter.get("id").asText(), letter.get("reason").asText());
                return new Redriven(ids.size(), handled, Optional.of(failure));
            }
        }
        return new Redriven(ids.size(), ids.size(), Optional.empty());
    }

    private JsonNode sendBack(String id) throws IOException {
        var sent = door.post(PATH + "/" + id + "/redrive");
        if (sent.status() != 202) {
            throw new LocalException(
                    "NOT_SENT_BACK",
                    "dead letter %s of user-service could not be redriven: %s"
                            .formatted(id, sent.body().path("detail").asText()));
        }
        Looking.until(
                Tour.STUCK,
                "the result of redriving dead letter " + id,
                Looking.SOON,
                () -> !letter(id).get("status").asText().equals("REDRIVEN"));
        return letter(id);
    }

    /** Discards the parked ones, once all have arrived and none is being redriven. */
    void discard() throws IOException {
        Looking.until(Tour.STUCK, "the tour's dead letters", Looking.SOON, () -> {
            List<JsonNode> found = found();
            return found.size() >= messages.size() && found.stream().noneMatch(it -> hasStatus(it, "REDRIVEN"));
        });
        for (JsonNode letter : found()) {
            if (hasStatus(letter, "PARKED")) {
                door.delete(PATH + "/" + letter.get("id").asText() + "?reason=The+tour+has+ended")
                        .expect(200);
            }
        }
    }

    private static boolean hasStatus(JsonNode letter, String status) {
        return letter.get("status").asText().equals(status);
    }

    /** Makes text of the amounts that are numbers; returns how many messages were mended. */
    int mend() throws IOException {
        int mended = 0;
        for (String id : ids()) {
            JsonNode letter = letter(id);
            Optional<String> body = mended(letter.get("body").asText());
            if (body.isPresent()) {
                door.put(PATH + "/" + id, Map.of("version", letter.get("version"), "body", body.get()))
                        .expect(200);
                mended++;
            }
        }
        return mended;
    }

    /** Empty if there is nothing to mend in it. */
    static Optional<String> mended(String body) throws IOException {
        JsonNode data = JSON.readTree(body);
        JsonNode amount = data.path("total").path("amount");
        if (!amount.isNumber()) {
            return Optional.empty();
        }
        int decimals = CurrencyUnit.of(data.at("/total/currency").asText()).getDecimalPlaces();
        String text = amount.decimalValue()
                .setScale(decimals, RoundingMode.UNNECESSARY)
                .toPlainString();
        ((ObjectNode) data.get("total")).put("amount", text);
        return Optional.of(data.toString());
    }

    private List<String> ids() {
        return found().stream().map(it -> it.get("id").asText()).toList();
    }

    private JsonNode letter(String id) {
        return door.read(PATH + "/" + id);
    }

    /**
     * How far dead letters were sent back.
     *
     * @param failure of the one that failed again, in words; those behind it stay where they are
     */
    record Redriven(int all, int handled, Optional<String> failure) {

        boolean isDone() {
            return handled == all;
        }

        String describe() {
            int sent = failure.isPresent() ? handled + 1 : handled;
            return "%s of %s sent, %s handled%s"
                    .formatted(sent, all, handled, failure.map(it -> ": " + it).orElse(""));
        }
    }
}
