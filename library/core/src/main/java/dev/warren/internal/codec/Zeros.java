package dev.warren.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.io.IOException;

/** Finds out whether a publisher leaves out numbers that are 0. Its consumers must then accept a missing one. */
public final class Zeros {

    public record Sample(int zero) {}

    public interface Writer {
        byte[] write(Object value) throws IOException;
    }

    private Zeros() {}

    /** Returns false also if the writer refuses a class that is no event. */
    public static boolean areWrittenBy(Writer writer) {
        try {
            return new String(writer.write(new Sample(0)), UTF_8).contains("0");
        } catch (IOException | RuntimeException unknown) {
            return false;
        }
    }

    public static boolean areOmittedIn(Class<?> event) {
        return new EventClass(event)
                .parts().stream()
                        .flatMap(EventClass::elements)
                        .anyMatch(it -> it.getAnnotation(JsonInclude.class) instanceof JsonInclude included
                                && (included.value() == Include.NON_DEFAULT || included.value() == Include.CUSTOM));
    }
}
