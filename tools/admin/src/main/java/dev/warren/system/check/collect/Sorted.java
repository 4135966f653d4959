package dev.warren.system.check.collect;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.util.ByteBufferBackedInputStream;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.warren.local.errors.LocalException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * An external merge sort. Sorted runs are kept as JSON in an unnamed file, which disappears however the process ends.
 * The sort is stable. For one thread, which first adds all rows and then reads them once.
 */
final class Sorted<T> implements AutoCloseable {

    private static final int PIECE = 40_000;
    private static final ObjectMapper JSON = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
            .build();

    /** The next row of a piece, and what follows. */
    private record Head<T>(T row, int piece, MappingIterator<T> rest) {}

    private final Class<T> type;
    private final Comparator<? super T> order;
    private final FileChannel file;
    private final List<MappingIterator<T>> pieces = new ArrayList<>();
    private List<T> piece = new ArrayList<>();
    private long size;

    Sorted(Class<T> type, Comparator<? super T> order) {
        this.type = type;
        this.order = order;
        try {
            Path path = Files.createTempFile("warren-check", null);
            // The operating system unlinks the file at once.
            file = FileChannel.open(
                    path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    void add(T row) {
        piece.add(row);
        size++;
        if (piece.size() == PIECE) {
            keep();
        }
    }

    private void keep() {
        piece.sort(order);
        try {
            long start = file.position();
            try (var rows = JSON.writerFor(type).writeValues(Channels.newOutputStream(file))) {
                rows.writeAll(piece);
            }
            var kept = file.map(FileChannel.MapMode.READ_ONLY, start, file.position() - start);
            pieces.add(JSON.readerFor(type).readValues(new ByteBufferBackedInputStream(kept)));
        } catch (IOException e) {
            throw unusable(e);
        }
        piece = new ArrayList<>();
    }

    /** Returns the number of added rows. */
    long size() {
        return size;
    }

    /** Returns all added rows in order. */
    Iterator<T> read() {
        keep();
        var heads = new PriorityQueue<Head<T>>(
                Comparator.<Head<T>, T>comparing(Head::row, order).thenComparing(Head::piece));
        for (int n = 0; n < pieces.size(); n++) {
            advance(n, pieces.get(n), heads);
        }
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return !heads.isEmpty();
            }

            @Override
            public T next() {
                Head<T> first = heads.remove();
                advance(first.piece(), first.rest(), heads);
                return first.row();
            }
        };
    }

    private static <T> void advance(int piece, MappingIterator<T> rest, PriorityQueue<Head<T>> heads) {
        try {
            if (rest.hasNextValue()) {
                heads.add(new Head<>(rest.nextValue(), piece, rest));
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private static LocalException unusable(IOException e) {
        return new LocalException(
                "NO_ROOM_TO_SORT",
                ("the events cannot be sorted in %s: %s. Free disk space there, or choose another"
                                + " folder with JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=FOLDER")
                        .formatted(System.getProperty("java.io.tmpdir"), e.getMessage()),
                e);
    }
}
