package dev.warren.spring.console;

import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationConverter;
import org.springframework.security.oauth2.server.resource.authentication.JwtGrantedAuthoritiesConverter;
import org.springframework.security.web.SecurityFilterChain;

/** The manual's recipe for the console behind an OAuth2 resource server. */
class ResourceServerConsole {
    // manual:begin
    @Bean
    @Order(1)
    SecurityFilterChain warrenConsole(HttpSecurity http) throws Exception {
        var roles = new JwtGrantedAuthoritiesConverter();
        roles.setAuthoritiesClaimName("roles");
        roles.setAuthorityPrefix("ROLE_");
        var users = new JwtAuthenticationConverter();
        users.setJwtGrantedAuthoritiesConverter(roles);
        return http.securityMatcher("/warren/**")
                .authorizeHttpRequests(it -> it.anyRequest().authenticated())
                .sessionManagement(it -> it.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                .oauth2ResourceServer(it -> it.jwt(jwt -> jwt.jwtAuthenticationConverter(users)))
                .build();
    }
    // manual:end
}
