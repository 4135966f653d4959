package dev.warren.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.warren.fixtures.TestSeed;
import dev.warren.fixtures.ValuePairs;
import dev.warren.fixtures.ValuePairs.Values;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The starters have the same test for their mappers. */
class ValuePairsTest {
    private static final MessageSource OTHER_PUBLISHER = new MessageSource(true, false, false, Set.of());

    private static Object read(CheckedCodec codec, byte[] json) {
        return OTHER_PUBLISHER.during(() -> {
            try {
                return codec.read(json, Values.class);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Test
    void each_json_form_is_equal_or_refused_in_each_type() throws Exception {
        long seed = TestSeed.of(ValuePairsTest.class);
        Map<String, CheckedCodec> codecs = Map.of(
                "Warren's mapper",
                Jackson2Codec.byDefault(),
                "Jackson's defaults",
                new Jackson2Codec(JsonMapper.builder().findAndAddModules().build()));
        var wrong = new ArrayList<String>();

        for (var entry : codecs.entrySet()) {
            CheckedCodec codec = entry.getValue();
            new ValuePairs(Values.class, json -> read(codec, json), codec::write)
                    .wrong(seed)
                    .forEach(it -> wrong.add(entry.getKey() + ": " + it));
        }

        assertThat(wrong).withFailMessage(() -> String.join("\n", wrong)).isEmpty();
    }
}
