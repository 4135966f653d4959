/**
 * Contains the shop's event records, typed IDs and request types, and converts them to and from JSON.
 *
 * <p>A version of an event may gain only optional fields and enum values. The records ignore an unknown field, and read
 * an unknown enum value as {@code UNRECOGNIZED}, which cannot be published again. An older version is upcast in memory,
 * with placeholders for the fields that it lacks. The message itself never changes.
 *
 * <h2>Add an optional field or an enum value</h2>
 *
 * <ol>
 *   <li>Add it to the schema in {@code src/main/resources/schemas} and to the record.
 *   <li>Run the launcher's command {@code documents}, which updates the Protobuf files, the AsyncAPI document and the
 *       broker's definitions.
 *   <li>Run {@code ReleasedSchemasTest}. Copy the schema to the new folder in {@code src/test/resources/released} that
 *       its message names, and append the output of {@code sha256sum NUMBER/FILE} to {@code released.sha256}. Append
 *       several schemas in the order of their names. Never change a recorded copy.
 * </ol>
 *
 * <h2>Add a version</h2>
 *
 * <p>{@code AddingAVersionTest} demonstrates the first three steps. Consumers need no change, because a class in
 * {@code consumes} stands for all versions of its event.
 *
 * <ol>
 *   <li>Add {@code schemas/TYPE.v2.json} and {@code examples/TYPE.v2.json}, and leave the old files unchanged.
 *   <li>Change the record to the new version. Add a record with the suffix {@code V1} and the old structure, whose
 *       {@code upcast()} converts to the new version and whose {@code of(event)} converts back. With a third version,
 *       the first upcasts through the second.
 *   <li>Register both in {@link dev.warren.events.Catalogue}, with {@code older} and {@code event}.
 *   <li>Regenerate the documents and record the schema, as above.
 *   <li>Add the type to {@code CatalogueTest} and to the manual's table of events. To replay a fixture of the old
 *       version, the publisher's test class {@code Stage} must set {@code messaging.versions} to it.
 * </ol>
 *
 * <h2>Roll out a version</h2>
 *
 * <ol>
 *   <li>Import the broker's definitions, which bind the queues to both versions.
 *   <li>Upgrade the consumers and the publisher in any order. Start the publisher with {@code MESSAGING_VERSIONS} set
 *       to the old version, such as {@code order.placed.v1}, so that it keeps publishing that one.
 *   <li>Have other teams' consumers upgraded, and give each listener both versions. To find them, check the list of
 *       listeners, the exchange's bindings and the filters of the live feed's clients.
 *   <li>Restart the publisher without {@code MESSAGING_VERSIONS}, one instance at a time. An event has the same ID in
 *       every version, so duplicates are still recognized. To go back, set the variable again. The old version then
 *       omits the data for which it has no field.
 * </ol>
 *
 * <p>A consumer that uses the library and is not upgraded postpones the new version, and then parks it as a dead
 * letter. Redrive those after its upgrade, which the shop's own services do automatically. Any other consumer receives
 * nothing.
 *
 * <h2>Retire a version</h2>
 *
 * <p>Wait until no service publishes it, and no outbox, journal or dead letter has it. Then remove it from all
 * consumers. Keep its entry in the catalogue while a service might read an old message, and keep its schema
 * permanently.
 */
@NullMarked
package dev.warren.events;

import org.jspecify.annotations.NullMarked;
