package dev.warren.micronaut;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.stacks.Values;
import dev.warren.fixtures.TestSeed;
import dev.warren.fixtures.ValuePairs;
import dev.warren.internal.codec.MessageSource;
import io.micronaut.context.ApplicationContext;
import io.micronaut.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The build runs this once with Serde and once with Jackson. */
class ValuePairsTest {
    private static final MessageSource OTHER_PUBLISHER = new MessageSource(true, false, false, Set.of());

    private static Object read(ApplicationMapper mapper, byte[] json) {
        return OTHER_PUBLISHER.during(() -> {
            try {
                return mapper.read(json, Values.class).orElseThrow();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Test
    void each_json_form_is_equal_or_refused_in_each_type() throws Exception {
        try (var context = ApplicationContext.run(Map.<String, Object>of("warren.enabled", false))) {
            JsonMapper json = context.getBean(JsonMapper.class);
            var mapper = new ApplicationMapper(json, context);

            List<String> wrong = new ValuePairs(Values.class, it -> read(mapper, it), it -> json.writeValueAsBytes(it))
                    .wrong(TestSeed.of(ValuePairsTest.class));

            assertThat(wrong).withFailMessage(() -> String.join("\n", wrong)).isEmpty();
        }
    }
}
