package dev.warren.internal.codec;

/**
 * A value would not arrive as it was sent, so the message becomes a dead letter. It is not an {@code IOException},
 * after which a codec may try a more lenient reader.
 */
public final class ChangedValueException extends IllegalArgumentException {

    ChangedValueException(String message) {
        super(message);
    }
}
