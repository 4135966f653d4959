package dev.warren.edge.feed;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;

/** The blocks that one reader is sent next. It refers to the events that all readers share. Not thread-safe. */
final class Chunks {

    private final Deque<byte[]> blocks = new ArrayDeque<>();
    private int size;

    void add(byte[] block) {
        blocks.add(block);
        size += block.length;
    }

    void add(String text) {
        add(text.getBytes(StandardCharsets.UTF_8));
    }

    boolean isEmpty() {
        return blocks.isEmpty();
    }

    boolean isFull() {
        return size >= Feed.CHUNK_BYTES;
    }

    void clear() {
        blocks.clear();
        size = 0;
    }

    /** Returns the whole blocks that fit into a chunk. A larger block comes alone, and is not copied. */
    byte[] take() {
        if (blocks.getFirst().length > Feed.CHUNK_BYTES) {
            return remove();
        }
        var chunk = new ByteArrayOutputStream(Math.min(size, Feed.CHUNK_BYTES));
        while (!blocks.isEmpty() && chunk.size() + blocks.getFirst().length <= Feed.CHUNK_BYTES) {
            chunk.writeBytes(remove());
        }
        return chunk.toByteArray();
    }

    private byte[] remove() {
        size -= blocks.getFirst().length;
        return blocks.removeFirst();
    }
}
