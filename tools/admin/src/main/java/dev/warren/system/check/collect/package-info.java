/**
 * Collects the evidence from a running system's databases, broker, journal, mail server and processes. It only reads.
 */
@NullMarked
package dev.warren.system.check.collect;

import org.jspecify.annotations.NullMarked;
