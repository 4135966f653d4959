package dev.warren.saga;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class EffectHandlerTest {

    @Test
    void a_task_before_the_call_keeps_the_limits() throws Exception {
        var calls = new ArrayList<String>();
        var limited = Effect.<String>named("mail")
                .handledBy((text, key) -> calls.add(text + " " + key))
                .rateLimit(5, ofSeconds(1))
                .circuitBreaker();

        var effect = limited.after(() -> calls.add("wait"));
        effect.call().perform("hello", "key");

        assertThat(calls).containsExactly("wait", "hello key");
        assertThat(effect).isEqualTo(new EffectHandler("mail", effect.call(), 5, ofSeconds(1), true));
    }
}
