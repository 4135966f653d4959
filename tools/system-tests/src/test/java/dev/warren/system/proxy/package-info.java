/** The system behind a real nginx. */
package dev.warren.system.proxy;
