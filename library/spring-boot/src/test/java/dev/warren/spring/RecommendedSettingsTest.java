package dev.warren.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.AvailabilityProbesAutoConfiguration;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The manual's settings for production, together with its {@code warren.enabled=false} for tests. */
class RecommendedSettingsTest {

    private final ApplicationContextRunner withHealth = DisabledApplication.withoutEvents()
            .withConfiguration(AutoConfigurations.of(
                    ApplicationAvailabilityAutoConfiguration.class,
                    AvailabilityProbesAutoConfiguration.class,
                    HealthContributorRegistryAutoConfiguration.class,
                    HealthEndpointAutoConfiguration.class));

    private final ApplicationContextRunner withProbes = withHealth.withPropertyValues(
            "management.endpoint.health.probes.enabled=true",
            "management.endpoint.health.group.readiness.include=readinessState,warren",
            "management.endpoint.health.group.liveness.include=livenessState,warrenLiveness");

    @Test
    void the_groups_of_the_probes_find_their_contributors() {
        withProbes.run(context -> {
            var health = context.getBean(HealthEndpoint.class);
            assertThat(health.healthForPath("warren").getStatus()).isEqualTo(Status.UP);
            assertThat(health.healthForPath("warrenLiveness").getStatus()).isEqualTo(Status.UP);
        });
    }

    @Test
    void the_applications_own_contributor_wins() {
        HealthIndicator down = () -> Health.down().build();
        withProbes
                .withBean("warren", HealthIndicator.class, () -> down)
                .withBean("warrenLivenessHealthIndicator", HealthIndicator.class, () -> down)
                .run(context -> {
                    var health = context.getBean(HealthEndpoint.class);
                    assertThat(health.healthForPath("warren").getStatus()).isEqualTo(Status.DOWN);
                    assertThat(health.healthForPath("warrenLiveness").getStatus())
                            .isEqualTo(Status.DOWN);
                });
    }

    @Test
    void health_has_no_component_that_no_group_names() {
        withHealth.run(
                context -> assertThat(context.getBean(HealthEndpoint.class).healthForPath("warren"))
                        .isNull());
    }
}
