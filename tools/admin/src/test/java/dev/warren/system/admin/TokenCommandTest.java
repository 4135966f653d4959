package dev.warren.system.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.SignedJWT;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class TokenCommandTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"--support, support", "--support|--for|5m, support", "--support|night shift|--for|5m, night shift"})
    void a_support_token_has_the_given_name_or_a_default(String arguments, String subject) throws Exception {
        var claims = SignedJWT.parse(run(arguments.split("\\|"))).getJWTClaimsSet();

        assertThat(claims.getSubject()).isEqualTo(subject);
        assertThat(claims.getStringListClaim("roles")).containsExactly("warren-support");
    }

    @ParameterizedTest
    @CsvSource({"--operator, operator", "--operator|--name|night shift, night shift"})
    void an_operator_token_has_the_given_name_or_a_default(String arguments, String subject) throws Exception {
        var claims = SignedJWT.parse(run(arguments.split("\\|"))).getJWTClaimsSet();

        assertThat(claims.getSubject()).isEqualTo(subject);
        assertThat(claims.getStringListClaim("roles")).containsExactly("operator");
    }

    @Test
    void a_warehouse_token_has_only_that_role() throws Exception {
        var claims = SignedJWT.parse(run("--warehouse", "depot")).getJWTClaimsSet();

        assertThat(claims.getSubject()).isEqualTo("depot");
        assertThat(claims.getStringListClaim("roles")).containsExactly("warren-warehouse");
    }

    @Test
    void only_an_operator_takes_the_option_name() throws IOException {
        assertThat(run("--support", "--name", "night shift")).contains("BAD_OPTION", "--name needs --operator");
    }

    @Test
    void a_blank_name_is_refused() throws IOException {
        assertThat(run("--support", " ")).contains("BAD_OPTION", "--support");
    }

    private String run(String... arguments) throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), "k3Vq8zR1mX5tB7nJ2wL9cF4hD6yP0sGaUeIo");
        var out = new StringWriter();
        new CommandLine(new TokenCommand())
                .setOut(new PrintWriter(out))
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    out.append(failure.getMessage());
                    return 1;
                })
                .execute(Stream.concat(Stream.of("--secret-file", secret.toString()), Stream.of(arguments))
                        .toArray(String[]::new));
        return out.toString().strip();
    }
}
