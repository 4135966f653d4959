/** Records what each instance of a service declares, because the instances may differ. */
@NullMarked
package dev.warren.messaging.instances;

import org.jspecify.annotations.NullMarked;
