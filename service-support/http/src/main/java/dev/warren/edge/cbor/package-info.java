/** CBOR (RFC 8949) for callers who prefer it, wherever a controller takes or answers JSON. */
@NullMarked
package dev.warren.edge.cbor;

import org.jspecify.annotations.NullMarked;
