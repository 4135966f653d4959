/** The commands of a live shop's operator, and their command line. */
@NullMarked
package dev.warren.system.admin;

import org.jspecify.annotations.NullMarked;
