package dev.warren.edge.testing;

import dev.warren.local.TestClient;
import io.micronaut.context.annotation.Factory;
import io.micronaut.runtime.server.EmbeddedServer;
import jakarta.inject.Singleton;

/** Whoever asks the tiny service over HTTP, as anybody would. */
@Factory
final class Client {

    @Singleton
    TestClient caller(EmbeddedServer server) {
        return new TestClient(server.getURI());
    }
}
