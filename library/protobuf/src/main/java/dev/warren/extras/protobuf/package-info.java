/**
 * Encodes events and requests as Protobuf messages that are generated from their JSON Schemas. The body of
 * {@code order.placed.v2} is a {@code warren.OrderPlacedV2} of at most 256 KiB. A consumer ignores unknown fields, but
 * a publisher cannot encode a field that the schema lacks.
 *
 * <p>In {@code src/main/resources/schemas}, write {@code TYPE.json} for each event type, and {@code TYPE.question.json}
 * and {@code TYPE.answer.json} for each request type. The names must differ from those of other schemas on the class
 * path. After every change, run the generator and commit its output:
 *
 * <pre>{@code
 * mvn dependency:copy-dependencies -DoutputDirectory=target/lib
 * java -cp 'target/lib/*' dev.warren.extras.protobuf.ProtoFiles src/main/resources/schemas
 * }</pre>
 *
 * <p>Every reader needs this module and the folders {@code schemas} and {@code protobuf} on its class path. That
 * includes the shop's live feed, which omits Protobuf events for which it has no schema.
 *
 * <ul>
 *   <li>A scalar becomes an optional {@code string}, {@code int64}, {@code double} or {@code bool}. An enum of strings
 *       becomes a {@code string}, and null an absent field.
 *   <li>An object becomes a nested message, and an array a repeated field. An empty array is read as absent, unless the
 *       schema requires it.
 *   <li>Maps, unions, arrays of arrays and recursive types are refused. In an object that has {@code properties},
 *       {@code additionalProperties}, {@code oneOf} and {@code anyOf} are ignored.
 * </ul>
 *
 * <p>The generator keeps the field numbers in {@code protobuf/field-numbers.txt}, so a field can be added anywhere in a
 * schema.
 */
@NullMarked
package dev.warren.extras.protobuf;

import org.jspecify.annotations.NullMarked;
