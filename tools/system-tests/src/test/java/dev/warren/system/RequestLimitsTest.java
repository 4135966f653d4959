package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.joda.money.Money;

/** Every collection and string in a request body has an upper limit. It shares its classes with ArchitectureTest. */
@AnalyzeClasses(packages = "dev.warren", importOptions = DoNotIncludeTests.class)
@ArchTag("slow")
class RequestLimitsTest {

    private static final List<String> LIMITED_OTHERWISE = List.of(
            // Looked up in a list.
            "OrderRequest.deliveryCountry",
            "AddressRequest.country",
            "AddressChange.country",
            // Parsed as a time.
            "NewPrice.from",
            "NewPrice.until",
            // By the constructor of Tracking.
            "NewShipment.carrier",
            "NewShipment.trackingNumber",
            "NewShipment.trackingUrl",
            "NewTracking.carrier",
            "NewTracking.trackingNumber",
            "NewTracking.trackingUrl",
            // By Registration.TYPE.
            "Registration.publishes[]",
            "Registration.consumes[]",
            "Registration.answers[]",
            // Only by the size of the request, because they are stored or passed on as they are.
            "DeadLetterEdit.body",
            "DeadLetterEdit.bodyBase64",
            "DeadLetterEdit.headers[]",
            "ConsoleApiController.change",
            "ConsoleController.change",
            "StripeWebhookController.receive");

    /** Fails for a new field until it has {@code @Size(max = …)}, or for a string a {@code @Pattern} with a length. */
    @ArchTest
    static void every_collection_and_string_of_a_request_has_a_limit(JavaClasses classes) {
        var unlimited = classes.stream()
                .filter(type -> type.isAnnotatedWith(Controller.class))
                .flatMap(type -> Stream.of(type.reflect().getDeclaredMethods()))
                .flatMap(method -> Stream.of(method.getParameters())
                        .filter(it -> it.isAnnotationPresent(Body.class))
                        .flatMap(it -> unlimited(
                                method.getDeclaringClass().getSimpleName() + "." + method.getName(),
                                it.getAnnotatedType(),
                                it.isAnnotationPresent(Valid.class))))
                .distinct();

        assertThat(unlimited).containsExactlyInAnyOrderElementsOf(LIMITED_OTHERWISE);
    }

    /** @param isValidated whether bean validation reaches the value, without which a string's limit has no effect */
    private static Stream<String> unlimited(String name, AnnotatedType use, boolean isValidated) {
        var type = (Class<?>) (use.getType() instanceof ParameterizedType it ? it.getRawType() : use.getType());
        Size size = use.getAnnotation(Size.class);
        boolean hasSize = size != null && size.max() < Integer.MAX_VALUE;
        if (type == String.class) {
            return isValidated && (hasSize || limitsLength(use.getAnnotation(Pattern.class)))
                    ? Stream.empty()
                    : Stream.of(name);
        }
        if (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
            var entries = Stream.of(((AnnotatedParameterizedType) use).getAnnotatedActualTypeArguments())
                    .flatMap(it -> unlimited(name + "[]", it, isValidated));
            return hasSize ? entries : Stream.concat(Stream.of(name), entries);
        }
        if (hasFixedSize(type)) {
            return Stream.empty();
        }
        boolean cascades = isValidated && use.isAnnotationPresent(Valid.class);
        return type.isRecord()
                ? Stream.of(type.getRecordComponents())
                        .flatMap(it ->
                                unlimited(type.getSimpleName() + "." + it.getName(), it.getAnnotatedType(), cascades))
                : Stream.of(name);
    }

    /** The types of the events contract check themselves. */
    private static boolean hasFixedSize(Class<?> type) {
        return type.isPrimitive()
                || type.isEnum()
                || List.of(Boolean.class, Integer.class, Long.class, Double.class, Money.class)
                        .contains(type)
                || type.getPackageName().equals("dev.warren.events");
    }

    /** Either a lookahead checks the length first, or nothing repeats without a bound. */
    private static boolean limitsLength(Pattern pattern) {
        return pattern != null
                && (pattern.regexp().matches("(\\(\\?s\\))?\\(\\?=[^{]+\\{\\d+,\\d+}\\\\z\\).*")
                        || !pattern.regexp().replaceAll("\\[[^]]*]", "").matches(".*([*+]|,}).*"));
    }
}
