package dev.warren.system.permissions;

import dev.warren.system.rig.Disruption;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Reads along on the way to the broker, and notes which exchanges and queues are looked at by a passive declare. Clients write whole
 * frames, so a piece holds whole methods. Thread-safe.
 */
final class PassiveDeclares implements Disruption {

    private static final int METHOD_FRAME = 1;
    private static final int EXCHANGE = 40;
    private static final int QUEUE = 50;
    private static final int DECLARE = 10;

    /** Type, channel and size of a frame, class and method, and a ticket that is not used. */
    private static final int BEFORE_NAME = 1 + 2 + 4 + 2 + 2 + 2;

    private final Set<String> names = new ConcurrentSkipListSet<>();

    Set<String> names() {
        return Set.copyOf(names);
    }

    @Override
    public Fate befalls(Direction direction, byte[] piece) {
        if (direction == Direction.TO_SERVER) {
            for (int start = 0; start + BEFORE_NAME < piece.length; start++) {
                note(ByteBuffer.wrap(piece, start, piece.length - start));
            }
        }
        return Fate.PASSES;
    }

    private void note(ByteBuffer frame) {
        if (frame.get() != METHOD_FRAME) {
            return;
        }
        frame.getShort();
        int size = frame.getInt();
        int kind = frame.getShort();
        if (size < 0
                || size > frame.remaining() + 2
                || (kind != EXCHANGE && kind != QUEUE)
                || frame.getShort() != DECLARE) {
            return;
        }
        frame.getShort();
        String name = text(frame);
        if (kind == EXCHANGE) {
            text(frame);
        }
        boolean passive = (frame.get() & 1) == 1;
        if (passive) {
            names.add(name);
        }
    }

    private static String text(ByteBuffer frame) {
        var bytes = new byte[frame.get() & 0xff];
        frame.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
