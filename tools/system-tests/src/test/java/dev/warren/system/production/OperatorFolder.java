package dev.warren.system.production;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A checkout's folder {@code production}, and the volume of passwords beside it. */
record OperatorFolder(Path root, List<String> warnings) {

    static final Path DEPLOYMENT =
            Path.of("../../deploy/production").toAbsolutePath().normalize();

    static final String REQUIRED = """
            SHOP_DOMAIN=shop.example.com
            PAYMENTS_PROVIDER=simulated
            NOTIFICATIONS_SMTP_HOST=smtp.example.com
            NOTIFICATIONS_SMTP_PORT=587
            NOTIFICATIONS_SMTP_TLS=starttls
            NOTIFICATIONS_FROM=Shop <shop@example.com>
            SHOP_ALERT_EMAIL=operations@example.com
            ORDERS_APPROVALS=stock
            SHOP_BACKUP_TO=none
            """;

    static final String ISSUER = """
            EDGE_SECURITY_JWKS_URL=https://id.example.com/keys
            EDGE_SECURITY_ISSUER=https://id.example.com
            SHOP_OPERATOR_TOKEN_URL=https://id.example.com/token
            SHOP_OPERATOR_CLIENT_ID=operations
            SHOP_OPERATOR_CLIENT_SECRET=of-the-client
            SHOP_OPERATOR_SCOPE=warren
            SHOP_OPERATOR_AUDIENCE=warren
            """;

    /** Returns one with the template {@code stock} as an added service. */
    static OperatorFolder in(Path root) throws IOException {
        Path stock = Files.createDirectories(root.resolve("production/services/stock"));
        for (String file : List.of("service.yml", "Dockerfile")) {
            Files.copy(Path.of("../../examples/stock", file), stock.resolve(file));
        }
        return new OperatorFolder(root, new ArrayList<>());
    }

    Path settings() {
        return root.resolve("production/settings.conf");
    }

    String generate() throws IOException {
        return Configure.composeFile(
                root.resolve("production"), root.resolve("secrets"), DEPLOYMENT.resolve("compose.yaml"), warnings::add);
    }

    /** Returns the generated file's containers. */
    JsonNode configure(String settings) throws IOException {
        Files.writeString(settings(), settings);
        return new YAMLMapper().readTree(generate()).get("services");
    }

    String password(String path) throws IOException {
        return Files.readString(root.resolve("secrets").resolve(path));
    }
}
