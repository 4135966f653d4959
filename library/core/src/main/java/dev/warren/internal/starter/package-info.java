/** What the starters for Spring Boot and Micronaut have in common. */
@NullMarked
package dev.warren.internal.starter;

import org.jspecify.annotations.NullMarked;
