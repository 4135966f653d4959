package dev.warren.internal.amqp;

import com.rabbitmq.client.impl.Frame;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/** Reads a frame with any supported amqp-client: older ones have public fields where newer ones have getters. */
final class Frames {

    private static final MethodHandle TYPE = accessor("getType", "type");
    private static final MethodHandle CHANNEL = accessor("getChannel", "channel");

    private Frames() {}

    static int type(Frame frame) {
        return read(TYPE, frame);
    }

    static int channel(Frame frame) {
        return read(CHANNEL, frame);
    }

    private static int read(MethodHandle accessor, Frame frame) {
        try {
            return (int) accessor.invokeExact(frame);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("Could not read a frame", e);
        }
    }

    private static MethodHandle accessor(String getter, String field) {
        var lookup = MethodHandles.lookup();
        try {
            try {
                return lookup.findVirtual(Frame.class, getter, MethodType.methodType(int.class));
            } catch (NoSuchMethodException olderClient) {
                return lookup.findGetter(Frame.class, field, int.class);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This version of com.rabbitmq:amqp-client is not supported", e);
        }
    }
}
