package dev.warren.micronaut;

import static org.assertj.core.api.Assertions.assertThat;

import io.micronaut.context.ApplicationContext;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ListenerScopeTest {

    @Test
    void a_build_whose_processors_see_the_starter_makes_each_listener_a_bean_once_unless_a_factory_does(
            @TempDir Path folder) throws Exception {
        Path source = Files.writeString(folder.resolve("Sent.java"), """
                package mail;
                import dev.warren.micronaut.WarrenListener;
                @dev.warren.Event("mail.sent.v1") public record Sent(String to) {}
                class Mailer { @WarrenListener(name = "mailer") void on(Sent sent) {} }
                class Fake extends Mailer {}
                class Base { @WarrenListener(name = "archive") void on(Sent sent) {} }
                @jakarta.inject.Singleton class Archive extends Base {}
                class Tax { int rate; @WarrenListener(name = "tax") int on(Sent sent) { return rate; } }
                interface Fees {}
                class Fee implements Fees { int rate; @WarrenListener(name = "fee") int on(Sent sent) { return rate; } }
                @io.micronaut.context.annotation.Factory class Rates {
                    @jakarta.inject.Singleton Tax tax() { var it = new Tax(); it.rate = 19; return it; }
                    @jakarta.inject.Singleton Fees fees() { var it = new Fee(); it.rate = 3; return it; }
                }
                """);
        String[] arguments = {
            "-proc:full", "-cp", System.getProperty("java.class.path"), "-d", folder.toString(), source.toString()
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();

        try (var loader = new URLClassLoader(
                        new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
                var application = ApplicationContext.builder(loader)
                        .properties(Map.of("warren.enabled", false))
                        .start()) {
            assertThat(application.getBean(ListenerMethods.class).all())
                    .filteredOn(it -> it.signature().events().toString().contains("mail.Sent"))
                    .map(it -> it.name() + " " + it.invoker().invoke(new Object[1]))
                    .containsExactlyInAnyOrder("mailer.on null", "archive.on null", "tax.on 19", "fee.on 3");
        }
    }
}
