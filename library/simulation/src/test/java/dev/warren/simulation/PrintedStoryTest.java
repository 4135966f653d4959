package dev.warren.simulation;

import static dev.warren.simulation.Bookings.SAMPLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.warren.simulation.Lockers.Bug;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.tools.ToolProvider;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrintedStoryTest {

    /** @param fix what a developer changes in the pasted story's subject to get the corrected saga */
    private record Case(ThrowingCallable verification, String failure, String broken, String fix) {}

    @Test
    void a_pasted_story_compiles_fails_and_passes_once_the_fault_is_fixed(@TempDir Path folder) throws Exception {
        var cases = List.of(
                new Case(
                        () -> SagaVerifier.verify(Bookings.KEEPS_THE_ROOM, SAMPLE),
                        "step room is still in effect",
                        "Bookings.KEEPS_THE_ROOM",
                        "Bookings.TRIP"),
                new Case(
                        () -> SagaVerifier.verify(Bookings.NEEDS_THE_ROOM_NUMBER, SAMPLE),
                        "NullPointerException",
                        "Bookings.NEEDS_THE_ROOM_NUMBER",
                        "Bookings.TRIP"),
                new Case(
                        SagaVerifier.of(Bookings.TOUR, SAMPLE)
                                .invariant("no car", it -> !it.steps().containsKey("car"))::verify,
                        "\"no car\" does not hold",
                        "Bookings.TOUR",
                        "Bookings.TRIP.step(\"approval\", s -> s.completesOn(Bookings.Approved.class)"
                                + ".timeout(java.time.Duration.ofDays(1)))"),
                new Case(
                        DeciderVerifierTest.verifier(Bug.IGNORES_LATE_SUCCESS)::verify,
                        "only a rented locker is locked",
                        "Bug.IGNORES_LATE_SUCCESS",
                        "Bug.NONE"),
                new Case(
                        DeciderVerifierTest.verifier(Bug.REJECTS_DUPLICATE)::verify,
                        "already rented",
                        "Bug.REJECTS_DUPLICATE",
                        "Bug.NONE"));
        var arguments = new ArrayList<>(List.of("-proc:none", "-cp", System.getProperty("java.class.path")));
        for (int index = 0; index < cases.size(); index++) {
            Case next = cases.get(index);
            String report = catchThrowable(next.verification()).getMessage();
            arguments.add(paste(folder, "Broken" + index, report));
            arguments.add(paste(folder, "Fixed" + index, report.replace(next.broken(), next.fix())));
        }
        var errors = new ByteArrayOutputStream();

        int exit = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));

        assertThat(exit).as(errors.toString()).isZero();
        try (var loader = new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            for (int index = 0; index < cases.size(); index++) {
                assertThatThrownBy(load(loader, "Broken" + index)::run)
                        .isInstanceOf(AssertionError.class)
                        .hasMessageContaining(cases.get(index).failure());
                load(loader, "Fixed" + index).run();
            }
        }
    }

    private static String paste(Path folder, String name, String report) throws Exception {
        String imports = report.substring(report.indexOf("import "), report.indexOf("Story.of("));
        String story = report.substring(report.indexOf("Story.of("), report.indexOf("Found after"));
        String source =
                "%s public class %s implements Runnable { public void run() {%n%s} }".formatted(imports, name, story);
        return Files.writeString(folder.resolve(name + ".java"), source).toString();
    }

    private static Runnable load(ClassLoader loader, String name) throws Exception {
        return (Runnable) loader.loadClass(name).getConstructor().newInstance();
    }

    @Test
    void values_are_written_as_java_expressions() {
        var values = List.of("a\"b\n", new BigDecimal("1.50"), LocalDate.of(2031, 2, 3), Map.of(1, Optional.of(2L)));

        assertThat(new JavaSource().of(values))
                .isEqualTo("List.of(\"a\\\"b\\012\", new BigDecimal(\"1.50\"), LocalDate.parse(\"2031-02-03\"),"
                        + " Map.ofEntries(Map.entry(1, Optional.of(2L))))");
    }
}
