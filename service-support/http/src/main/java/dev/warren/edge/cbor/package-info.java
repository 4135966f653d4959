/**
 * CBOR (RFC 8949) for callers who prefer it, wherever a controller takes or answers JSON.
 *
 * <p>Send {@code Content-Type: application/cbor} with a CBOR body, and {@code Accept: application/cbor} for a CBOR
 * response. This also applies to the controllers of any service that depends on {@code warren-micronaut}. Problems,
 * streams and files are not converted.
 *
 * <p>Values have the same types as in JSON, so IDs, times, amounts and integers beyond 64 bits are text. Byte strings,
 * NaN, infinity and string references get 400 {@code MALFORMED_JSON}, as invalid CBOR does.
 *
 * <p>Responses have {@code Vary: Accept}. If the JSON response has the ETag {@code "3"}, the CBOR response has
 * {@code "3+cbor"}. {@code If-None-Match} needs the form of the requested encoding, and {@code If-Match} accepts both.
 */
@NullMarked
package dev.warren.edge.cbor;

import org.jspecify.annotations.NullMarked;
