/** Bodies in other encodings than JSON: transcoded where they come and go, so that everything in between knows JSON only. */
@NullMarked
package dev.warren.messaging.encoding;

import org.jspecify.annotations.NullMarked;
