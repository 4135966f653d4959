package dev.warren.system.tour;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.local.errors.LocalException;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Eventually;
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
 * Handles the tour's own dead letters as an operator would. Other dead letters are neither counted nor changed.
 *
 * @param messages the ids of the messages that the tour has damaged
 */
record TourLetters(Edge gateway, Set<String> messages) {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PATH = "/services/user-service/dead-letters";

    /** Returns those that have become dead letters, in any state, newest first. */
    List<JsonNode> found() {
        var found = new ArrayList<JsonNode>();
        String cursor = "";
        while (cursor != null && found.size() < messages.size()) {
            JsonNode page = gateway.read(PATH + "?limit=200&type=" + Damage.TYPE + cursor);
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

    /** Redrives them one by one, and stops at the first that fails again. */
    Redriven redrive() throws IOException {
        List<String> ids = ids();
        for (int handled = 0; handled < ids.size(); handled++) {
            JsonNode letter = redrive(ids.get(handled));
            if (!letter.get("status").asText().equals("HANDLED")) {
                String failure = "dead letter %s failed again: %s"
                        .formatted(
                                letter.get("id").asText(), letter.get("reason").asText());
                return new Redriven(ids.size(), handled, Optional.of(failure));
            }
        }
        return new Redriven(ids.size(), ids.size(), Optional.empty());
    }

    private JsonNode redrive(String id) throws IOException {
        var sent = gateway.post(PATH + "/" + id + "/redrive");
        if (sent.status() != 202) {
            throw new LocalException(
                    "NOT_SENT_BACK",
                    "dead letter %s of user-service could not be redriven: %s"
                            .formatted(id, sent.body().path("detail").asText()));
        }
        Eventually.until(
                Tour.STUCK,
                "the result of redriving dead letter " + id,
                Eventually.SOON,
                () -> !letter(id).get("status").asText().equals("REDRIVEN"));
        return letter(id);
    }

    /** Discards the parked ones, once all have arrived and none is being redriven. */
    void discard() throws IOException {
        Eventually.until(Tour.STUCK, "the tour's dead letters", Eventually.SOON, () -> {
            List<JsonNode> found = found();
            return found.size() >= messages.size() && found.stream().noneMatch(it -> hasStatus(it, "REDRIVEN"));
        });
        for (JsonNode letter : found()) {
            if (hasStatus(letter, "PARKED")) {
                gateway.delete(PATH + "/" + letter.get("id").asText() + "?reason=The+tour+has+ended")
                        .expect(200);
            }
        }
    }

    private static boolean hasStatus(JsonNode letter, String status) {
        return letter.get("status").asText().equals(status);
    }

    /** Changes each numeric amount to a text, and returns the number of corrected messages. */
    int correct() throws IOException {
        int corrected = 0;
        for (String id : ids()) {
            JsonNode letter = letter(id);
            Optional<String> body = corrected(letter.get("body").asText());
            if (body.isPresent()) {
                gateway.put(PATH + "/" + id, Map.of("version", letter.get("version"), "body", body.get()))
                        .expect(200);
                corrected++;
            }
        }
        return corrected;
    }

    /** Returns empty if the body needs no correction. */
    static Optional<String> corrected(String body) throws IOException {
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
        return gateway.read(PATH + "/" + id);
    }

    /**
     * The result of a redrive.
     *
     * @param failure the reason of the one that failed again; the later ones stay parked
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
