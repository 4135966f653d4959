/** Who is alive, as this instance knows it from heartbeats; for whoever asks over HTTP. */
@NullMarked
package dev.warren.edge.services;

import org.jspecify.annotations.NullMarked;
