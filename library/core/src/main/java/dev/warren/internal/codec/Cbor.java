package dev.warren.internal.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import dev.warren.messaging.encoding.Encoding;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;

/**
 * CBOR (RFC 8949) with the values of JSON; it needs no schema. Token by token, so that a field that is there twice or a value after the end
 * reaches whoever reads the JSON, and is refused as it is there.
 */
public final class Cbor implements Encoding {

    public static final String MEDIA_TYPE = "application/cbor";

    /** The tag under which a few bytes repeat a long string, without bound. */
    private static final int STRING_REFERENCES = 256;

    private static final int SIMPLE_VALUE = 0xe0;

    private static final JsonFactory JSON = new JsonFactory();
    private static final CBORFactory CBOR = CBORFactory.builder()
            .enable(CBORGenerator.Feature.LENIENT_UTF_ENCODING)
            .build();

    @Override
    public String mediaType() {
        return MEDIA_TYPE;
    }

    @Override
    public byte[] toJson(String schema, byte[] body) {
        return decode(body);
    }

    @Override
    public byte[] fromJson(String schema, byte[] json) {
        return encode(json);
    }

    /** @throws IllegalArgumentException if it is no CBOR, or holds what JSON cannot */
    public static byte[] decode(byte[] body) {
        var json = new ByteArrayOutputStream(body.length);
        try (var from = CBOR.createParser(body);
                var to = JSON.createGenerator(json)) {
            while (from.nextToken() != null) {
                requireJsonValue(from, body);
                to.copyCurrentEvent(from);
            }
        } catch (IOException | IndexOutOfBoundsException | ArithmeticException | NumberFormatException e) {
            throw new IllegalArgumentException(
                    "the body is not valid CBOR. Send exactly one complete CBOR value, or correct the content type", e);
        }
        return json.toByteArray();
    }

    private static void requireJsonValue(CBORParser from, byte[] body) throws IOException {
        int at = (int) from.currentTokenLocation().getByteOffset();
        String foreign = switch (from.currentToken()) {
            case VALUE_EMBEDDED_OBJECT -> "a byte string";
            case VALUE_NUMBER_FLOAT -> from.isNaN() ? "a number that is not finite" : null;
            // The parser takes those that it does not know for integers.
            case VALUE_NUMBER_INT -> (body[at] & SIMPLE_VALUE) == SIMPLE_VALUE ? "a simple value" : null;
            default -> from.getCurrentTags().contains(STRING_REFERENCES) ? "string references" : null;
        };
        if (foreign != null) {
            throw new IllegalArgumentException(
                    "the body has %s at byte %s. Use only CBOR values that have a JSON equivalent"
                            .formatted(foreign, at));
        }
    }

    /** @throws IllegalArgumentException if it is no JSON */
    public static byte[] encode(byte[] json) {
        var body = new ByteArrayOutputStream(json.length);
        try (var from = JSON.createParser(json);
                var to = CBOR.createGenerator(body)) {
            while (from.nextToken() != null) {
                if (!from.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
                    to.copyCurrentEvent(from);
                } else if (from.getText().equals("-0.0")) {
                    // A BigDecimal has no negative zero.
                    to.writeNumber(-0.0);
                } else {
                    write(from.getDecimalValue(), to);
                }
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("the body is not JSON, so it cannot be written as CBOR", e);
        }
        return body.toByteArray();
    }

    /** Everybody reads a float; a decimal fraction is for what would lose digits as one. */
    private static void write(BigDecimal number, JsonGenerator to) throws IOException {
        double near = number.doubleValue();
        if (Double.isFinite(near) && BigDecimal.valueOf(near).equals(number)) {
            to.writeNumber(near);
        } else {
            to.writeNumber(number);
        }
    }
}
