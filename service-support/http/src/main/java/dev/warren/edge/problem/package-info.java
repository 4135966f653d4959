/** What a caller is told when a request cannot be answered: {@code application/problem+json} (RFC 9457), always; for whoever refuses a request. */
@NullMarked
package dev.warren.edge.problem;

import org.jspecify.annotations.NullMarked;
