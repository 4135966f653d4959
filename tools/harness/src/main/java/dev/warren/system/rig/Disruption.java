package dev.warren.system.rig;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/** A network fault in a {@link TcpProxy}. It must be thread-safe, because each connection has two threads. */
@FunctionalInterface
public interface Disruption {

    enum Direction {
        TO_SERVER,
        TO_CLIENT
    }

    enum Fate {
        PASSES,
        /** This piece and all later ones in this direction are dropped silently, as behind a dead router. */
        GOES_DARK,
        /** This piece is lost and both ends see a reset. */
        BREAKS
    }

    Disruption NONE = (direction, piece) -> Fate.PASSES;

    /** Decides about a piece of data, in pieces as they come; may block to delay it. */
    Fate befalls(Direction direction, byte[] piece) throws InterruptedException;

    /** Every piece waits for at least the delay, and up to the jitter longer. */
    static Disruption delay(Duration delay, Duration jitter, RandomGenerator random) {
        return (direction, piece) -> {
            Thread.sleep(delay.plusNanos(random.nextLong(jitter.toNanos() + 1)));
            return Fate.PASSES;
        };
    }

    /** A half-open connection, which silently drops the data in one direction. */
    static Disruption halfOpen(Direction dead) {
        return (direction, piece) -> direction == dead ? Fate.GOES_DARK : Fate.PASSES;
    }

    /** The server has done it, and its reply never arrives: the connection breaks at the first reply like this. */
    static Disruption lostReply(Reply reply) {
        return (direction, piece) -> direction == Direction.TO_CLIENT && reply.isIn(piece) ? Fate.BREAKS : Fate.PASSES;
    }

    /** The same, but the connection stays open and mute. */
    static Disruption swallowedReply(Reply reply) {
        return (direction, piece) ->
                direction == Direction.TO_CLIENT && reply.isIn(piece) ? Fate.GOES_DARK : Fate.PASSES;
    }

    /** Replies worth losing, by the bytes that only they contain. One that is split between two pieces is missed. */
    public enum Reply {
        /** PostgreSQL's CommandComplete after COMMIT. */
        COMMITTED("430000000b" + HexFormat.of().formatHex("COMMIT\0".getBytes(StandardCharsets.US_ASCII))),
        /** AMQP's basic.ack, which from a broker is always a publisher confirm: a frame of 13 bytes, class 60, method 80. */
        CONFIRMED("0000000d003c0050");

        private final byte[] pattern;

        Reply(String hex) {
            pattern = HexFormat.of().parseHex(hex);
        }

        boolean isIn(byte[] piece) {
            for (int start = 0; start <= piece.length - pattern.length; start++) {
                int same = 0;
                while (same < pattern.length && piece[start + same] == pattern[same]) {
                    same++;
                }
                if (same == pattern.length) {
                    return true;
                }
            }
            return false;
        }
    }
}
