/**
 * Small tools that every other package may use: the lifecycle, background jobs, checks of settings and limited logging.
 */
@NullMarked
package dev.warren.internal.support;

import org.jspecify.annotations.NullMarked;
