/** Who may do what: bearer tokens checked, operators told from customers, everything else refused; for controllers, and for whoever signs tokens. */
@NullMarked
package dev.warren.edge.security;

import org.jspecify.annotations.NullMarked;
