/** Runs a Micronaut service with its own broker and database. */
@NullMarked
package dev.warren.local.internal.service;

import org.jspecify.annotations.NullMarked;
