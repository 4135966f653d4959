/** Access to settings that can be changed at runtime through the warren-settings module. */
@NullMarked
package dev.warren.edge.settings;

import org.jspecify.annotations.NullMarked;
