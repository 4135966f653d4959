/** Checks the container images without Docker. */
package dev.warren.system.images;
