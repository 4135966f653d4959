package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class CheckOptionsTest {

    @Test
    void the_removed_option_is_refused_with_the_upgrade_step() {
        var errors = new StringWriter();

        int status = Warren.commandLine().setErr(new PrintWriter(errors)).execute("check", "--allow-waiting");

        assertThat(status).isNotZero();
        assertThat(errors.toString()).contains("--allow-waiting", "Remove it.");
    }
}
