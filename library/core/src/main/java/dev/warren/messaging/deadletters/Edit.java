package dev.warren.messaging.deadletters;

import java.util.Map;
import java.util.Optional;

/**
 * Changes to a dead letter, for {@link DeadLetters#edit}. An empty value leaves that part unchanged. Leave the id and
 * the type of an aliased CloudEvent empty, because they would overwrite the publisher's own.
 *
 * @param version the {@link DeadLetter#version()} that the changes are based on
 * @param body the complete new body, as JSON or in the encoding of the content type
 * @param messageId a lower-case UUID, as the new value of the message id property and of the {@code cloudEvents:id} header
 * @param type the new value of the type property and of the {@code cloudEvents:type} header
 * @param contentType the new content type; if empty, and a JSON object replaces a CBOR or Protobuf body, it becomes
 *     JSON
 * @param headers the headers to set; a null value removes the header. The headers that record the original
 *     destination and a truncated body cannot be changed
 * @since 0.1.0
 */
public record Edit(
        int version,
        Optional<byte[]> body,
        Optional<String> messageId,
        Optional<String> type,
        Optional<String> contentType,
        Map<String, String> headers) {}
