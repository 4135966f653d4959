package dev.warren.extras.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.edge.feed.Feed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import reactor.core.publisher.Flux;

/**
 * An event that is sent as a fragmented message, because a whole copy for each client could exhaust the memory.
 *
 * @param head the message without its data
 * @param data a view of the array that all clients share
 */
record LargeEvent(Frame head, ByteBuf data) {

    /** Longer than the fields that precede the data. */
    private static final int HEAD_BYTES = 512;

    private static final String DATA = "\ndata: ";

    /** @param block one server-sent event with more than {@link Feed#CHUNK_BYTES} */
    static LargeEvent of(byte[] block) {
        // The id and the type are ASCII, so their characters and bytes have the same indexes.
        int headLength = new String(block, 0, HEAD_BYTES, UTF_8).indexOf(DATA);
        int start = headLength + DATA.length();
        return new LargeEvent(
                Frame.of(new String(block, 0, headLength, UTF_8)),
                Unpooled.wrappedBuffer(block, start, block.length - start - "\n\n".length()));
    }

    Flux<WebSocketFrame> fragments(ObjectMapper json) {
        String fields = json.valueToTree(head).toString();
        String opening = fields.substring(0, fields.lastIndexOf('}')) + ",\"data\":";
        int size = Feed.CHUNK_BYTES;
        int length = data.readableBytes();
        return Flux.range(0, Math.ceilDiv(length, size))
                .<WebSocketFrame>map(i -> new ContinuationWebSocketFrame(
                        false, 0, data.retainedSlice(i * size, Math.min(size, length - i * size))))
                .startWith(Flux.just(new TextWebSocketFrame(false, 0, opening)))
                .concatWithValues(new ContinuationWebSocketFrame(true, 0, "}"));
    }
}
