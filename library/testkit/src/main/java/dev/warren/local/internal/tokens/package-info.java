/** Builds JSON Web Tokens for tests. */
@NullMarked
package dev.warren.local.internal.tokens;

import org.jspecify.annotations.NullMarked;
