package dev.warren.internal.codec;

import com.fasterxml.jackson.databind.JsonMappingException;

/** A value would be lost, because its name is spelled differently. The message becomes a dead letter. */
public final class MisnamedFieldException extends JsonMappingException {

    MisnamedFieldException(Class<?> owner, String unknown, String expected) {
        super(
                null,
                ("the field \"%s\" is unknown, and \"%s\" of %s would stay empty. Add @JsonAlias(\"%1$s\") to it, or set a"
                                + " mapper with that naming, with a starter's warren.json=application or the"
                                + " builder's json(…)")
                        .formatted(unknown, expected, owner.getSimpleName()));
        prependPath(owner, unknown);
    }
}
