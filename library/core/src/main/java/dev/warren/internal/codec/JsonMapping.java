package dev.warren.internal.codec;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Converts single values with the mapper that reads a message, which shows how that mapper is configured. */
public interface JsonMapping {

    @Nullable
    Object fromJson(String json, Class<?> type) throws IOException;

    String toJson(Object value) throws IOException;
}
