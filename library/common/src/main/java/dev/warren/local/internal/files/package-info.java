/** Reads text files and files of events. */
@NullMarked
package dev.warren.local.internal.files;

import org.jspecify.annotations.NullMarked;
