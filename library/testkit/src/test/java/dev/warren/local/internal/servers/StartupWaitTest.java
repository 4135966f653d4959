package dev.warren.local.internal.servers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.Await;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StartupWaitTest {

    private static final long LEAST_WORK = 10;

    private long now;
    private long work;
    private final StartupWait wait = new StartupWait(() -> work, LEAST_WORK, () -> now);

    private boolean isOverAfter(Duration time, long workDone) {
        now += time.toNanos();
        work += workDone;
        return wait.isOver();
    }

    @Test
    void a_slow_server_is_awaited_until_it_stops_working() {
        for (int period = 0; period < 5; period++) {
            assertThat(isOverAfter(Await.LIMIT, LEAST_WORK)).isFalse();
        }

        assertThat(isOverAfter(Await.LIMIT, LEAST_WORK - 1)).isTrue();
        assertThat(wait.seconds()).isEqualTo(720);
    }

    @Test
    void an_idle_server_gets_one_whole_period() {
        assertThat(isOverAfter(Await.LIMIT.minusSeconds(1), 0)).isFalse();
        assertThat(isOverAfter(Duration.ofSeconds(1), 0)).isTrue();
    }

    @Test
    void a_server_that_is_busy_forever_is_given_up() {
        assertThat(isOverAfter(StartupWait.LONGEST, 1000 * LEAST_WORK)).isTrue();
    }

    @Test
    void the_work_of_a_process_is_its_cpu_time() {
        var self = RunningProcess.of(ProcessHandle.current().pid()).orElseThrow();

        assertThat(StartupWait.cpuNanos(self)).isPositive();
    }

    @Test
    void the_cpu_time_can_be_read_from_ps_as_macos_and_linux_print_it() {
        assertThat(StartupWait.parseCpuTime("61:07.25")).hasSeconds(3667);
        assertThat(StartupWait.parseCpuTime("01:01:07")).hasSeconds(3667);
    }
}
