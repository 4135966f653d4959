package dev.warren.micronaut;

import dev.warren.Sagas;
import io.micronaut.context.annotation.Factory;
import jakarta.inject.Singleton;

/** Makes {@link Sagas} injectable. */
@Factory
final class SagasFactory {

    @Singleton
    Sagas sagas(WarrenTemplate template) {
        return Sagas.of(template::warren);
    }
}
