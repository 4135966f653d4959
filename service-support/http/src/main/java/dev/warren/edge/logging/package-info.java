/**
 * The content and the formats of the log.
 *
 * <p>A variable such as {@code LOGGER_LEVELS_DEV_WARREN=DEBUG} sets the level of a package at startup. For a class, put
 * {@code logger.levels.NAME} into a configuration file, because a variable loses the capitals of the class name.
 */
@NullMarked
package dev.warren.edge.logging;

import org.jspecify.annotations.NullMarked;
