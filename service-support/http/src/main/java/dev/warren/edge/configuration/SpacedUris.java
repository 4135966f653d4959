package dev.warren.edge.configuration;

import io.micronaut.core.convert.ConversionContext;
import io.micronaut.core.convert.TypeConverter;
import jakarta.inject.Singleton;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/** People put a space behind a comma; without this, only the first URL of such a list would count. */
@Singleton
final class SpacedUris implements TypeConverter<CharSequence, URI> {

    @Override
    public Optional<URI> convert(CharSequence text, Class<URI> type, ConversionContext context) {
        try {
            return Optional.of(new URI(text.toString().strip()));
        } catch (URISyntaxException e) {
            context.reject(text, e);
            return Optional.empty();
        }
    }
}
