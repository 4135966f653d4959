/** Tests a service that joins a running system, using the points service from {@code tools/released}. */
package dev.warren.examples.points;
