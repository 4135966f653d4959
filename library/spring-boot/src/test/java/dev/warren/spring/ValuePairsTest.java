package dev.warren.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.fixtures.TestSeed;
import dev.warren.fixtures.ValuePairs;
import dev.warren.fixtures.ValuePairs.Values;
import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.ForeignMessage;
import dev.warren.internal.codec.MessageSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import tools.jackson.databind.json.JsonMapper;

class ValuePairsTest {
    private static final MessageSource OTHER_PUBLISHER = new MessageSource(true, false, false, Set.of());
    private static final BasicProperties JSON =
            new BasicProperties.Builder().contentType("application/json").build();

    private static Object read(CheckedCodec codec, byte[] json) {
        return OTHER_PUBLISHER.during(() -> {
            try {
                return codec.read(new ForeignMessage("values", "", JSON, json, false), Values.class);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static CheckedCodec withConverter() {
        var beans = new DefaultListableBeanFactory();
        beans.registerSingleton("converter", new JacksonJsonMessageConverter());
        return new ConverterCodec(
                new BothJacksonsCodec(true), ApplicationConverter.find(beans).orElseThrow(), false);
    }

    @Test
    void each_json_form_is_equal_or_refused_in_each_type() throws Exception {
        long seed = TestSeed.of(ValuePairsTest.class);
        Map<String, CheckedCodec> codecs = Map.of(
                "Warren's mappers", new BothJacksonsCodec(true),
                "the application's Jackson 3", Jackson3Codec.of(new JsonMapper()),
                "the application's converter", withConverter());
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
