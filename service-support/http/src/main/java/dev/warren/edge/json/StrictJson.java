package dev.warren.edge.json;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotationIntrospectorPair;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.LogicalType;

/**
 * Configures Jackson for request bodies: every field is known, unique, not null and within its size, every value has its
 * own JSON type, and nothing follows the end. Clients would come to rely on whatever is tolerated.
 */
final class StrictJson {

    static final int MAX_DEPTH = 32;

    private StrictJson() {}

    /** Returns a strict copy, because the mapper itself also reads the responses of other services. */
    static ObjectMapper from(ObjectMapper mapper) {
        ObjectMapper strict = mapper.copy();
        limit(strict);
        var checks = new SimpleModule();
        checks.setValueInstantiators(new FieldChecks());
        strict.registerModule(checks);
        strict.setAnnotationIntrospector(
                new IgnoresNothing(strict.getDeserializationConfig().getAnnotationIntrospector()));
        strict.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
        strict.enable(
                DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS,
                DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY,
                DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
        strict.disable(
                DeserializationFeature.ACCEPT_FLOAT_AS_INT,
                DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY,
                DeserializationFeature.UNWRAP_SINGLE_VALUE_ARRAYS);
        strict.setConfig(strict.getDeserializationConfig().without(MapperFeature.ALLOW_COERCION_OF_SCALARS));
        strict.coercionConfigDefaults().setCoercion(CoercionInputShape.EmptyString, CoercionAction.Fail);
        strict.coercionConfigFor(LogicalType.Textual)
                .setCoercion(CoercionInputShape.EmptyString, CoercionAction.TryConvert)
                .setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail);
        return strict;
    }

    /** Takes whatever is one JSON value within the limits. */
    static ObjectMapper anyJson() {
        ObjectMapper any = new ObjectMapper();
        limit(any);
        any.enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
        return any;
    }

    private static void limit(ObjectMapper mapper) {
        mapper.getFactory()
                .setStreamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        .build());
    }

    /** A type that tolerates unknown fields in events or responses must not tolerate them in a request. */
    private static final class IgnoresNothing extends AnnotationIntrospectorPair {

        private static final long serialVersionUID = 1L;

        IgnoresNothing(AnnotationIntrospector usual) {
            super(usual, AnnotationIntrospector.nopInstance());
        }

        @Override
        public JsonIgnoreProperties.Value findPropertyIgnoralByName(MapperConfig<?> config, Annotated annotated) {
            return JsonIgnoreProperties.Value.empty();
        }
    }
}
