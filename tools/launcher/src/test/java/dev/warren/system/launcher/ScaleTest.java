package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.system.shop.Service;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScaleTest {

    private static final RunningProcess US =
            RunningProcess.of(ProcessHandle.current().pid()).orElseThrow();

    @Test
    void there_is_one_of_each_unless_more_are_asked_for() {
        assertThat(Scale.of(State.NOTHING).with(Map.of("user-service", 3)).instances())
                .extracting(Instance::label)
                .startsWith(
                        "order-service",
                        "user-service",
                        "user-service-2",
                        "user-service-3",
                        "payment-service",
                        "notification-service");
    }

    @Test
    void as_many_as_were_started_are_wanted_again_unless_fewer_are_asked_for() {
        var third = new Instance(Service.USER, 3);
        State state = State.NOTHING.with(third, new State.ServiceRun(40_000, US, 0, null));
        int each = Service.ALL.size();
        assertThat(Scale.of(state).instances()).contains(third).hasSize(each + 2);
        assertThat(Scale.of(state).with(Map.of("user-service", 1)).instances()).hasSize(each);
        assertThat(Scale.of(state).with(Map.of("order-service", 2)).instances()).hasSize(each + 3);
    }

    @ParameterizedTest
    @CsvSource({
        "user-service, 0, SCALE_INVALID: --scale user-service must be 1..20 but was 0",
        "user-service, 21, SCALE_INVALID: --scale user-service must be 1..20 but was 21",
        "nobody, 2, 'SCALE_INVALID: the service in --scale must be one of order-service, user-service, payment-service, notification-service'"
    })
    void a_scale_that_cannot_be_is_refused(String service, int count, String message) {
        assertThatThrownBy(() -> Scale.of(State.NOTHING).with(Map.of(service, count)))
                .isInstanceOf(LocalException.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void an_instance_is_found_by_its_label() {
        for (Instance instance :
                Scale.of(State.NOTHING).with(Map.of("order-service", 20)).instances()) {
            assertThat(Instance.of(instance.label(), Service.ALL)).contains(instance);
        }
        assertThat(Instance.of("order-service-0", Service.ALL)).isEmpty();
        assertThat(Instance.of("broker", Service.ALL)).isEmpty();
    }
}
