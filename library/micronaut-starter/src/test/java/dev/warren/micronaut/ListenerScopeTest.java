package dev.warren.micronaut;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListenerScopeTest {

    @Test
    void a_build_whose_processors_see_the_starter_makes_a_listeners_class_a_bean(@TempDir Path folder)
            throws IOException {
        Path source = Files.writeString(folder.resolve("Mailer.java"), """
                package mail;
                abstract class Base { @dev.warren.micronaut.WarrenListener void on(Object event) {} }
                class Mailer { @dev.warren.micronaut.WarrenListener void on(Object event) {} }
                class Plain {}
                """);
        String[] arguments = {
            "-proc:full", "-cp", System.getProperty("java.class.path"), "-d", folder.toString(), source.toString()
        };

        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();

        assertThat(folder.resolve("mail").toFile().list())
                .filteredOn(it -> it.endsWith("$Definition.class"))
                .containsExactly("$Mailer$Definition.class");
    }
}
