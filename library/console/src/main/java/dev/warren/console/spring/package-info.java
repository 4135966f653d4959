/** Mounts the console and its Actuator endpoint in a Spring Boot application. */
@NullMarked
package dev.warren.console.spring;

import org.jspecify.annotations.NullMarked;
