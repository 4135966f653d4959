/** The HTTP client for the shop's services. */
@NullMarked
package dev.warren.system.http;

import org.jspecify.annotations.NullMarked;
