package dev.warren.versions.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;

/** Compiles the event classes, and their listeners once as {@code Before} and once as {@code After} the move. */
final class Sources {
    static final String CLASS = "generated.Application";

    private Sources() {}

    static URLClassLoader compile(List<Scenario> scenarios, Path folder) throws IOException {
        String source = """
                package generated;

                import dev.warren.Event;
                import dev.warren.spring.WarrenListener;
                import dev.warren.versions.differential.Services;
                import java.math.*;
                import java.time.*;
                import java.util.*;
                import org.springframework.amqp.*;
                import org.springframework.amqp.rabbit.annotation.RabbitListener;
                import org.springframework.beans.factory.annotation.Autowired;
                import org.springframework.transaction.annotation.*;

                @org.springframework.boot.autoconfigure.EnableAutoConfiguration
                public class Application {
                %s
                %s
                public static class Before { @Autowired Services services; %s }
                public static class After { @Autowired Services services; %s }
                }
                """.formatted(
                        Payloads.SHARED,
                        scenarios.stream()
                                .map(it -> "@Event(\"%s\") %s".formatted(it.type(), it.payload()))
                                .collect(Collectors.joining()),
                        listeners(scenarios, (it, queues) -> "@RabbitListener(%s)".formatted(it.attribute(queues))),
                        listeners(scenarios, Migration::annotation));
        Path file = Files.writeString(folder.resolve("Application.java"), source);
        String[] arguments = {
            "-parameters", "-proc:none", "--release", "25", "-encoding", "UTF-8",
            "-cp", System.getProperty("java.class.path"), "-d", folder.toString(), file.toString()
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, Sources.class.getClassLoader());
    }

    private static String listeners(List<Scenario> scenarios, BiFunction<Scenario, List<String>, String> annotation) {
        return scenarios.stream()
                .flatMap(it -> it.listeners().stream().map(queues -> """
                        %s %s public void %s(%s event) {
                            var call = new Services.Call("%4$s", "%3$s", event.toString());
                            %s
                        }
                        """.formatted(
                                annotation.apply(it, queues),
                                it.rule().annotation,
                                queues.getFirst(),
                                it.name(),
                                it.rule().body)))
                .collect(Collectors.joining());
    }
}
