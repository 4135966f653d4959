package dev.warren.local.internal.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CertificatesTest {

    @TempDir
    Path folder;

    @Test
    void they_are_their_owners_alone_and_good_for_a_year() throws IOException, CertificateException {
        var certificates = new Certificates(folder.resolve("tls"));
        assertThat(certificates.areGoodAt(Instant.now())).isFalse();

        certificates.makeWithClient("dns:localhost", Duration.ofDays(300));

        assertThat(certificates.areGoodAt(Instant.now().plus(Duration.ofDays(64))))
                .isTrue();
        assertThat(certificates.areGoodAt(Instant.now().plus(Duration.ofDays(66))))
                .isFalse();
        assertThat(Files.readString(certificates.authority())).doesNotContain("PRIVATE KEY");
        String pem = Files.readString(certificates.client().orElseThrow());
        var client = (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(
                        pem.substring(pem.indexOf("-----BEGIN CERT")).getBytes(StandardCharsets.UTF_8)));
        assertThat(client.getExtendedKeyUsage()).as("clientAuth alone").containsExactly("1.3.6.1.5.5.7.3.2");
        try (Stream<Path> files = Files.list(certificates.folder())) {
            List<Path> all = files.toList();
            assertThat(all)
                    .hasSize(6)
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .isEqualTo("rw-------"));
        }
    }
}
