/**
 * Generates the system's documents from the code of all services: OpenAPI for the routes, and AsyncAPI for the events.
 */
@NullMarked
package dev.warren.system.documents;

import org.jspecify.annotations.NullMarked;
