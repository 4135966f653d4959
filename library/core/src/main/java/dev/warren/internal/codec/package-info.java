/** Converts event classes to and from JSON and CBOR, and checks that no value changes on the way. */
@NullMarked
package dev.warren.internal.codec;

import org.jspecify.annotations.NullMarked;
