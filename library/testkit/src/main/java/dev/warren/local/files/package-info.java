/** Reads the files that users pass to commands and tests. */
@NullMarked
package dev.warren.local.files;

import org.jspecify.annotations.NullMarked;
