package dev.warren.spring.boot;

import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/** Refuses an older Spring Boot by name, before a missing class or method would. */
final class SupportedVersion implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        require(String.valueOf(SpringBootVersion.getVersion()));
    }

    static void require(String version) {
        if (version.matches("([12]|3\\.[0-3])\\..*|3\\.4\\.[0-3](\\D.*)?")) {
            throw new IllegalStateException(
                    "Warren needs Spring Boot 3.4.4 or later, but the application has %s. Upgrade Spring Boot"
                            .formatted(version));
        }
    }
}
