package dev.warren.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.saga.Effect;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

class SagaBeansTest {

    @Test
    void an_effect_waits_for_the_start_before_it_runs() throws Exception {
        var calls = new ArrayList<String>();
        var beans = new SagaBeans(new StaticListableBeanFactory(), () -> calls.add("wait"));
        var effect = Effect.<String>named("mail").handledBy((text, key) -> calls.add(text + " " + key));

        beans.afterStart(effect).call().perform("hello", "key");

        assertThat(calls).containsExactly("wait", "hello key");
    }
}
