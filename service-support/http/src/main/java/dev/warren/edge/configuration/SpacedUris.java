package dev.warren.edge.configuration;

import io.micronaut.core.convert.ConversionContext;
import io.micronaut.core.convert.TypeConverter;
import jakarta.inject.Singleton;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/** Allows a space after the comma in a list of URLs. Otherwise only the first would count. */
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
