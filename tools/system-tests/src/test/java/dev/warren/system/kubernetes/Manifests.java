package dev.warren.system.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.warren.system.kubernetes.Operators.PostgresCluster;
import dev.warren.system.kubernetes.Operators.RabbitmqCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Objects for Kubernetes, read into its own models: a kind, a field or a type of value that those do not know is refused. */
record Manifests(List<Object> objects) {

    private static final Map<String, Class<?>> KINDS = kinds();

    private static final ObjectMapper STRICT = JsonMapper.builder()
            // The models would keep what they do not know.
            .annotationIntrospector(new JacksonAnnotationIntrospector() {
                @Override
                public Boolean hasAnySetter(Annotated member) {
                    return false;
                }
            })
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .withCoercionConfig(
                    LogicalType.Textual,
                    text -> text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
            .build();

    private static Map<String, Class<?>> kinds() {
        var kinds = new HashMap<String, Class<?>>(Map.of(
                "rabbitmq.com/v1beta1 RabbitmqCluster", RabbitmqCluster.class,
                "postgresql.cnpg.io/v1 Cluster", PostgresCluster.class));
        Stream.<HasMetadata>of(
                        new ConfigMap(),
                        new Deployment(),
                        new Ingress(),
                        new Job(),
                        new Namespace(),
                        new NetworkPolicy(),
                        new PodDisruptionBudget(),
                        new Secret(),
                        new Service())
                .forEach(it -> kinds.put(it.getApiVersion() + " " + it.getKind(), it.getClass()));
        return kinds;
    }

    static List<JsonNode> documents(String yaml) throws IOException {
        return new YAMLMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(yaml)
                .readAll();
    }

    /** @throws IOException that names the place of what is refused */
    static Manifests read(String yaml) throws IOException {
        var objects = new ArrayList<>();
        for (JsonNode object : documents(yaml)) {
            String kind = object.path("apiVersion").asText() + " "
                    + object.path("kind").asText();
            if (!KINDS.containsKey(kind)) {
                throw new IOException("the kind must be one of %s but was %s".formatted(KINDS.keySet(), kind));
            }
            objects.add(STRICT.treeToValue(object, KINDS.get(kind)));
        }
        return new Manifests(objects);
    }

    <T> List<T> all(Class<T> kind) {
        return objects.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    <T extends HasMetadata> T named(String name, Class<T> kind) {
        return all(kind).stream()
                .filter(it -> it.getMetadata().getName().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
