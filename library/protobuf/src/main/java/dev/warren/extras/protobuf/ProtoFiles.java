package dev.warren.extras.protobuf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes a {@code .proto} file for each JSON Schema, and gives new fields their numbers. */
public final class ProtoFiles {

    private static final ObjectMapper JSON = new ObjectMapper();

    private ProtoFiles() {}

    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 1) {
            throw new IllegalArgumentException(
                    "Expected one argument, the schema directory (such as src/main/resources/schemas), but got "
                            + List.of(arguments));
        }
        write(Path.of(arguments[0]));
    }

    /**
     * Writes into the folder {@code protobuf} beside that of the schemas.
     *
     * @throws IllegalArgumentException if a schema has what Protobuf cannot hold; nothing is written then
     */
    public static void write(Path schemas) throws IOException {
        var texts = texts(schemas);
        Files.createDirectories(schemas.resolveSibling("protobuf"));
        for (var file : texts.entrySet()) {
            Files.writeString(file.getKey(), file.getValue());
        }
    }

    static Map<Path, String> texts(Path folder) throws IOException {
        Path kept = folder.resolveSibling(FieldNumbers.FILE);
        var numbers = new FieldNumbers();
        numbers.read(Files.exists(kept) ? Files.readString(kept) : "");
        var documents = new TreeMap<String, JsonNode>();
        try (var files = Files.newDirectoryStream(folder, "*.json")) {
            for (Path file : files) {
                documents.put(file.getFileName().toString().replaceFirst("\\.json$", ""), JSON.readTree(file.toFile()));
            }
        }
        var schemas = new Schemas(
                name -> Optional.ofNullable(documents.get(name))
                        .orElseThrow(() -> new IllegalArgumentException(
                                "A schema refers to %s, which does not exist. Add %1$s.json to %s."
                                        .formatted(name, folder))),
                numbers::assign);
        var texts = new TreeMap<Path, String>();
        documents.forEach((name, document) -> {
            // Others only hold definitions.
            if (document.has("properties") || document.has("$ref")) {
                texts.put(
                        kept.resolveSibling(name.replaceAll("\\W", "_") + ".proto"),
                        schemas.message(name).proto());
            }
        });
        texts.put(kept, numbers.text());
        return texts;
    }
}
