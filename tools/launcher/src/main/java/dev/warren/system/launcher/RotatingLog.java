package dev.warren.system.launcher;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Reads a log and its rotated files, {@code NAME.log.4} to {@code NAME.log.1}, as one stream, oldest first. After the
 * end of the stream, a later read returns what was written since, also if the log was rotated meanwhile. For one thread.
 */
public final class RotatingLog extends InputStream {
    static final long MAX_BYTES = 20L * 1024 * 1024;
    static final int ROTATED_FILES = 4;

    private final Path log;

    /** Oldest first. An open file stays readable when it is renamed or deleted. */
    private final Deque<OpenFile> files = new ArrayDeque<>();

    private record OpenFile(Object key, FileChannel channel) {}

    private RotatingLog(Path log) throws IOException {
        this.log = log;
        openNewerFiles();
    }

    /** Begins with the oldest line. The log need not exist yet. */
    public static RotatingLog fromStart(Path log) throws IOException {
        return new RotatingLog(log);
    }

    /** Begins at most this many bytes before the end. */
    static RotatingLog fromEnd(Path log, long bytes) throws IOException {
        var stream = new RotatingLog(log);
        long wanted = bytes;
        for (OpenFile file : stream.files.reversed()) {
            long size = file.channel().size();
            file.channel().position(Math.max(0, size - wanted));
            wanted = Math.max(0, wanted - size);
        }
        return stream;
    }

    /** Makes a service with Warren's Logback configuration write to this log and rotate it while it runs. */
    static List<String> flags(Path log) {
        // Logback cannot escape a percent sign in a file name pattern. Such a log is rotated only before a start.
        if (log.toString().contains("%")) {
            return List.of();
        }
        return List.of(
                "-Dlocal.log.appender=file",
                "-Dlocal.log.file=" + log,
                "-Dlocal.log.max-bytes=" + MAX_BYTES,
                "-Dlocal.log.rotated-files=" + ROTATED_FILES);
    }

    /** For a program that does not rotate its log itself. Call it while the program is not running. */
    static void rotateIfFull(Path log) {
        if (log.toFile().length() < MAX_BYTES) {
            return;
        }
        try {
            for (int age = ROTATED_FILES - 1; age >= 0; age--) {
                if (Files.exists(file(log, age))) {
                    Files.move(file(log, age), file(log, age + 1), StandardCopyOption.REPLACE_EXISTING);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(log + " could not be rotated", e);
        }
    }

    private static Path file(Path log, int age) {
        return age == 0 ? log : log.resolveSibling(log.getFileName() + "." + age);
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        while (true) {
            int count = files.isEmpty() ? -1 : files.getFirst().channel().read(ByteBuffer.wrap(bytes, offset, length));
            if (count >= 0) {
                return count;
            }
            // A file is complete only if its end was reached after a newer one was found.
            if (files.size() > 1) {
                files.removeFirst().channel().close();
            } else if (!openNewerFiles()) {
                return -1;
            }
        }
    }

    /** Goes from new to old, as a rotation moves the files, so a concurrent rotation repeats a file but hides none. */
    private boolean openNewerFiles() throws IOException {
        var newer = new ArrayDeque<OpenFile>();
        for (int age = 0; age <= ROTATED_FILES; age++) {
            Path file = file(log, age);
            Optional<Object> key = key(file);
            if (key.isPresent() && contains(files, key.get())) {
                break;
            }
            if (key.isPresent() && !contains(newer, key.get())) {
                open(file, key.get()).ifPresent(newer::addFirst);
            }
        }
        return files.addAll(newer);
    }

    private static boolean contains(Deque<OpenFile> files, Object key) {
        return files.stream().anyMatch(file -> file.key().equals(key));
    }

    /** Empty if the file was rotated just now, so that it has the next name. */
    private static Optional<OpenFile> open(Path file, Object key) throws IOException {
        try {
            FileChannel channel = FileChannel.open(file);
            if (key(file).equals(Optional.of(key))) {
                return Optional.of(new OpenFile(key, channel));
            }
            channel.close();
            return Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private static Optional<Object> key(Path file) throws IOException {
        try {
            return Optional.of(
                    Files.readAttributes(file, BasicFileAttributes.class).fileKey());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        while (!files.isEmpty()) {
            files.removeFirst().channel().close();
        }
    }
}
