/** Mounts the console and its Actuator endpoint in a Spring Boot application. */
@NullMarked
package dev.warren.spring.console;

import org.jspecify.annotations.NullMarked;
