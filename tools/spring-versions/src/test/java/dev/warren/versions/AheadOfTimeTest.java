package dev.warren.versions;

import static dev.warren.versions.TestApplication.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.shop.Orders;
import com.example.shop.Shop;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationAotProcessor;

/** Spring's AOT processing, on the oldest and the newest version. */
@EnabledIfSystemProperty(named = "boot.version", matches = "(3\\.4|4\\.2)\\..*")
class AheadOfTimeTest {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir
    Path folder;

    @Test
    void the_processed_application_handles_an_event() throws Exception {
        Path sources = folder.resolve("sources");
        String generated = folder.resolve("classes").toString();
        java("-cp", CLASS_PATH, SpringApplicationAotProcessor.class.getName(), Shop.class.getName(),
                sources.toString(), generated, generated, "dev.warren", "shop");
        var javac = new ArrayList<>(List.of("-proc:none", "--release", "25", "-cp", CLASS_PATH + File.pathSeparator + generated, "-d", generated));
        try (var files = Files.walk(sources)) {
            files.filter(Files::isRegularFile).map(Path::toString).forEach(javac::add);
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, javac.toArray(String[]::new))).isZero();

        var database = TestDatabase.fresh();
        try (var vhost = TestBroker.freshVhost()) {
            java("-Dspring.aot.enabled=true", "-cp", generated + File.pathSeparator + CLASS_PATH, Run.class.getName(),
                    "--server.port=0",
                    "--spring.datasource.url=" + database.jdbcUrl(),
                    "--spring.datasource.username=" + database.owner(),
                    "--spring.datasource.password=" + database.password(),
                    "--spring.rabbitmq.addresses=" + vhost.amqpUri());
        }
    }

    private void java(String... arguments) throws Exception {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:ReservedCodeCacheSize=256m",
                "-XX:MetaspaceSize=256m",
                "-Dmanagement.endpoint.health.probes.enabled=true"));
        command.addAll(List.of(arguments));
        Path log = folder.resolve("log");
        var process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES) && process.exitValue() == 0).as(Files.readString(log)).isTrue();
        } finally {
            process.destroyForcibly();
        }
    }

    static class Run {
        public static void main(String[] arguments) {
            var application = new SpringApplication(Shop.class);
            application.setMainApplicationClass(Shop.class);
            try (var context = application.run(arguments)) {
                var orders = context.getBean(Orders.class);
                var order = orders.place("book");
                eventually().until(() -> orders.parcels().contains(order));
            }
        }
    }
}
