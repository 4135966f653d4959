/** The steps of {@code deploy/production/shop} that run in a container. They turn one settings file into a Compose file. */
@NullMarked
package dev.warren.system.production;

import org.jspecify.annotations.NullMarked;
