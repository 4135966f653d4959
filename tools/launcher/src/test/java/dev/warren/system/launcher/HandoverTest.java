package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Jvm;
import dev.warren.system.shop.Service;
import dev.warren.system.shop.Variables;
import dev.warren.system.text.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HandoverTest {

    @TempDir
    private Path folder;

    @Test
    void the_one_option_gives_any_java_program_its_variables_and_options() throws IOException {
        var handover = new Handover(new Home(folder.resolve("my project")), Service.ORDER);
        String password = "a=b \\ \"c\" #d";

        assertThat(handover.write(Map.of("SECRET", password), List.of("-Dpause=30m")))
                .isFalse();
        var outcome = new Command(
                        Jvm.brief(
                                handover.option(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                Printer.class.getName()),
                        Map.of("SECRET", "of the terminal", "OTHER", "kept"))
                .run();

        assertThat(outcome.lines()).containsExactly(password, password, "kept", "30m");
        assertThat(Files.getPosixFilePermissions(handover.home().ide().resolve("order-service.properties")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(handover.write(Map.of("SECRET", password), List.of())).isFalse();
        assertThat(handover.write(Map.of("SECRET", "new"), List.of())).isTrue();
    }

    @Test
    void the_options_for_vs_code_work_inside_an_argument_file_and_show_no_password() throws IOException {
        var handover = new Handover(new Home(folder.resolve("my project")), Service.ORDER);
        Path tls = Files.writeString(folder.resolve("tls options"), "-Dpause=30m");
        handover.write(Map.of("SECRET", "password"), List.of("-XX:VMOptionsFile=" + tls));
        List<String> vmArgs = List.of(new ObjectMapper().readValue(handover.vmArgs(), String[].class));
        Path file = Files.write(
                folder.resolve("vscode.args"),
                vmArgs.stream().map(ShellWord::of).toList());

        var outcome = new Command(
                        Jvm.brief("@" + file, "-cp", System.getProperty("java.class.path"), Printer.class.getName()),
                        Map.of("OTHER", "kept"))
                .run();

        assertThat(outcome.lines()).containsExactly("password", "password", "kept", "30m");
        assertThat(handover.vmArgs()).doesNotContain("password");
    }

    @Test
    void the_settings_have_no_credentials_of_an_administrator() {
        var variables = Map.of(
                "WARREN_AMQP_ADMIN_URI", "http://admin:secret@127.0.0.1",
                "WARREN_JDBC_URL_USERS", "jdbc:postgresql:users?password=secret",
                "AWS_SECRET_ACCESS_KEY", "secret",
                "PAYMENTS_STRIPE_KEY", "secret",
                "ORDERS_PAYMENT_DEADLINE", "1h");

        assertThat(Variables.readBy(Service.ORDER, variables)).containsOnlyKeys("ORDERS_PAYMENT_DEADLINE");
    }

    static final class Printer {

        private Printer() {}

        public static void main(String[] arguments) {
            System.out.println(System.getenv("SECRET"));
            System.out.println(System.getenv().get("SECRET"));
            System.out.println(System.getenv("OTHER"));
            System.out.println(System.getProperty("pause"));
        }
    }
}
