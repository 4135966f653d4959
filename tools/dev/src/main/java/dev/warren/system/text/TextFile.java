package dev.warren.system.text;

import dev.warren.local.LocalException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The released name of {@link dev.warren.local.files.TextFile}, which the commands share with the test kit. */
public record TextFile(Path path) {

    /** Receives a line and its number, which starts at 1. */
    @FunctionalInterface
    public interface Lines {
        void accept(String line, int number);
    }

    public void each(Lines lines) {
        file().each(lines::accept);
    }

    public String read() {
        return file().read();
    }

    public String readIndented() {
        return file().readIndented();
    }

    public LocalException empty() {
        return file().empty();
    }

    public LocalException unreadable(int line, String what, @Nullable Throwable cause) {
        return file().unreadable(line, what, cause);
    }

    public static Charset charset(InputStream bytes) throws IOException {
        return dev.warren.local.files.TextFile.charset(bytes);
    }

    private dev.warren.local.files.TextFile file() {
        return new dev.warren.local.files.TextFile(path);
    }
}
