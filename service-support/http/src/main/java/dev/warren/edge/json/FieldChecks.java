package dev.warren.edge.json;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.impl.PropertyValueBuffer;
import com.fasterxml.jackson.databind.deser.std.StdValueInstantiator;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.module.SimpleValueInstantiators;
import dev.warren.edge.problem.ProblemException;
import jakarta.validation.constraints.Size;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks the fields of a request's record before Jackson creates it.
 *
 * <p>A field must not be null: what is optional is left out. Values of maps may be null. Jackson's own {@code
 * Nulls.FAIL} would refuse what is left out as well.
 *
 * <p>A collection or map must be within its {@link Size}. Bean validation would report that too, but only after it has
 * validated every element, which takes seconds for the thousands of empty objects that fit into a body.
 */
final class FieldChecks extends SimpleValueInstantiators {

    private static final long serialVersionUID = 1L;

    @Override
    public ValueInstantiator findValueInstantiator(
            DeserializationConfig config, BeanDescription type, ValueInstantiator usual) {
        return usual instanceof StdValueInstantiator standard ? new Checking(standard) : usual;
    }

    /** A collection has too few or too many entries. */
    static final class WrongSizeException extends JsonMappingException {

        private static final long serialVersionUID = 1L;

        private final int actual;

        private WrongSizeException(Size allowed, int actual) {
            super(null, "must be between %s and %s but were %s".formatted(allowed.min(), allowed.max(), actual));
            this.actual = actual;
        }

        ProblemException at(String field) {
            return ProblemException.invalid(field, actual, getOriginalMessage());
        }
    }

    private static final class Checking extends StdValueInstantiator {

        private static final long serialVersionUID = 1L;

        Checking(StdValueInstantiator usual) {
            super(usual);
        }

        @Override
        public Object createFromObjectWith(
                DeserializationContext context, SettableBeanProperty[] fields, PropertyValueBuffer values)
                throws IOException {
            for (SettableBeanProperty field : fields) {
                var refusal = values.hasParameter(field) ? check(context, field, values.getParameter(field)) : null;
                if (refusal != null) {
                    refusal.prependPath(getValueClass(), field.getName());
                    throw refusal;
                }
            }
            return super.createFromObjectWith(context, fields, values);
        }

        private static @Nullable JsonMappingException check(
                DeserializationContext context, SettableBeanProperty field, @Nullable Object value) {
            return switch (value) {
                case null -> MismatchedInputException.from(context.getParser(), field.getType(), "must not be null");
                case Collection<?> entries -> checkSize(field, entries.size());
                case Map<?, ?> entries -> checkSize(field, entries.size());
                default -> null;
            };
        }

        private static @Nullable WrongSizeException checkSize(SettableBeanProperty field, int size) {
            Size allowed = field.getAnnotation(Size.class);
            return allowed != null && (size < allowed.min() || size > allowed.max())
                    ? new WrongSizeException(allowed, size)
                    : null;
        }
    }
}
