/** Warren in a Spring Boot application: {@link dev.warren.spring.WarrenTemplate} publishes events, {@link dev.warren.spring.WarrenListener} consumes them. */
@NullMarked
package dev.warren.spring;

import org.jspecify.annotations.NullMarked;
