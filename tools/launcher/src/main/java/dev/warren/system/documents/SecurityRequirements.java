package dev.warren.system.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.edge.security.NarrowRoles;
import io.micronaut.core.io.service.SoftServiceLoader;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.HttpMethodMapping;
import io.micronaut.http.uri.UriMatchTemplate;
import io.micronaut.inject.BeanDefinition;
import io.micronaut.inject.BeanDefinitionReference;
import io.micronaut.inject.ExecutableMethod;
import io.micronaut.security.annotation.Secured;
import io.micronaut.security.rules.SecurityRule;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** States the roles that may call each operation, from the {@link Secured} annotation of its controller. */
final class SecurityRequirements {

    private final ObjectNode document;
    private final Map<String, List<String>> rolesByRoute = new HashMap<>();

    SecurityRequirements(ObjectNode document) {
        this.document = document;
        for (BeanDefinitionReference<?> bean :
                SoftServiceLoader.load(BeanDefinitionReference.class).collectAll()) {
            if (bean.isPresent() && bean.getAnnotationMetadata().hasStereotype(Controller.class)) {
                read(bean.load());
            }
        }
    }

    private void read(BeanDefinition<?> controller) {
        var base = UriMatchTemplate.of(controller.stringValue(Controller.class).orElse("/"));
        for (ExecutableMethod<?, ?> method : controller.getExecutableMethods()) {
            method.getAnnotationTypeByStereotype(HttpMethodMapping.class).ifPresent(verb -> {
                String path = base.nest(
                                method.stringValue(HttpMethodMapping.class).orElse("/"))
                        .toPathString();
                method.getValue(Secured.class, String[].class)
                        .ifPresent(roles -> rolesByRoute.put(
                                verb.getSimpleName().toUpperCase(Locale.ROOT) + " " + path, List.of(roles)));
            });
        }
    }

    /** @throws IllegalStateException if neither the base document nor a controller states an operation's security */
    void complete() {
        for (Map.Entry<String, JsonNode> path : document.get("paths").properties()) {
            for (Map.Entry<String, JsonNode> operation : path.getValue().properties()) {
                if (!operation.getValue().has("security")) {
                    state(
                            operation.getKey().toUpperCase(Locale.ROOT),
                            path.getKey(),
                            ((ObjectNode) operation.getValue()).putArray("security"));
                }
            }
        }
    }

    /** One requirement per role: a caller must meet one of the requirements, but have all roles of that one. */
    private void state(String method, String path, ArrayNode requirements) {
        List<String> roles = rolesByRoute.get(method + " " + path);
        if (roles == null) {
            throw new IllegalStateException(
                    "%s %s states no security. Add @Secured to its controller, or security to openapi-base.yaml"
                            .formatted(method, path));
        }
        if (!roles.contains(SecurityRule.IS_ANONYMOUS)) {
            Stream.concat(roles.stream(), NarrowRoles.allowedAt(method, path).stream())
                    .distinct()
                    .forEach(role -> requirements.addObject().putArray("bearer").add(role));
        }
    }
}
