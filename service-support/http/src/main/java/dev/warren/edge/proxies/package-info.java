/** What a request was before proxies passed it on: who asked, by which scheme, for which host, under which path; for the edge itself. */
@NullMarked
package dev.warren.edge.proxies;

import org.jspecify.annotations.NullMarked;
