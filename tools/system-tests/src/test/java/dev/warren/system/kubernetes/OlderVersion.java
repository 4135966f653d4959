package dev.warren.system.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * A version of Kubernetes before the one that {@link Manifests} reads: which fields its objects have and must have, by the models of its
 * own client, which the build has put here. They are the same classes in each version, so each has a loader of its own.
 */
final class OlderVersion implements AutoCloseable {

    /** All that the manifests use is v1 by now. */
    private static final Pattern OWN = Pattern.compile("(\\w+/|[\\w.]+\\.k8s\\.io/)?v1");

    private final URLClassLoader models;

    OlderVersion(String version) throws MalformedURLException {
        URL jar = Path.of("target/kubernetes", version + ".jar").toUri().toURL();
        models = new URLClassLoader(new URL[] {jar});
    }

    /**
     * Checks all objects but those of the two operators.
     *
     * @throws IllegalArgumentException that names a field which it does not know, or misses
     */
    void check(String yaml) throws IOException, ReflectiveOperationException {
        for (JsonNode object : Manifests.documents(yaml)) {
            if (OWN.matcher(object.path("apiVersion").asText()).matches()) {
                check(object);
            }
        }
    }

    private void check(JsonNode object) throws ReflectiveOperationException {
        String kind = object.path("kind").asText();
        Class<?> model = models.loadClass("io.kubernetes.client.openapi.models.V1" + kind);
        try {
            model.getMethod("validateJsonElement", JsonElement.class)
                    .invoke(null, JsonParser.parseString(object.toString()));
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(kind + " " + object.at("/metadata/name"), e.getCause());
        }
    }

    @Override
    public void close() throws IOException {
        models.close();
    }
}
