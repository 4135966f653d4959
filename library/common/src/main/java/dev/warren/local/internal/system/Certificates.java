package dev.warren.local.internal.system;

import dev.warren.local.errors.LocalException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A key and a certificate for the servers and clients of this machine, and the authority that has signed it, in files that only their owner
 * may read. The authority signs nothing else, ever: its key is thrown away.
 *
 * @param folder holds these files and nothing else
 */
public record Certificates(Path folder) {

    private static final String AUTHORITY = "authority";
    private static final String PEER = "peer";
    private static final String CLIENT = "client";
    private static final int DAYS = 365;
    private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});

    /** Those that the server of a folder has; it speaks TLS if there are any, and nothing else. */
    public static Optional<Certificates> of(Path server) {
        return Optional.of(new Certificates(server.resolve("tls"))).filter(Certificates::areThere);
    }

    /** Has the broker or the database of a folder speak TLS from its next start on, or not any more. */
    public static void give(Optional<Certificates> certificates, Path server) {
        Path own = server.resolve("tls");
        Folders.delete(own);
        certificates.ifPresent(given -> {
            PrivateFile.createFolders(own);
            try {
                Files.copy(given.authority(), own.resolve(given.authority().getFileName()));
                Files.copy(given.server(), own.resolve(given.server().getFileName()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Those that this JVM was told to {@link #useHere use}. */
    public static Optional<Certificates> ofThisJvm() {
        return Optional.ofNullable(System.getProperty("javax.net.ssl.trustStore"))
                .map(store -> Path.of(store).getParent())
                .map(Certificates::new)
                .filter(Certificates::areThere);
    }

    /** What a client has to trust, as PEM. */
    public Path authority() {
        return folder.resolve("authority.pem");
    }

    /** A server's key and its certificate, as PEM in one file. */
    public Path server() {
        return folder.resolve("server.pem");
    }

    /** A key and a certificate that are good for a client only, as PEM in one file; empty unless {@link #makeWithClient} made them. */
    public Optional<Path> client() {
        return Optional.of(clientFile()).filter(Files::exists);
    }

    private Path clientFile() {
        return folder.resolve("client.pem");
    }

    /** For {@code java @…}: has a JVM trust the authority, and show the certificate to servers that want to see one. */
    public Path jvmOptions() {
        return folder.resolve("jvm.options");
    }

    private Path keys() {
        return folder.resolve("keys.p12");
    }

    private Path trusted() {
        return folder.resolve("trusted.p12");
    }

    private boolean areThere() {
        return Files.exists(server());
    }

    /** Whether they are there and good until then. */
    public boolean areGoodAt(Instant then) {
        if (!areThere()) {
            return false;
        }
        try (InputStream pem = Files.newInputStream(authority())) {
            var authority =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(pem);
            return authority.getNotAfter().toInstant().isAfter(then);
        } catch (GeneralSecurityException | IOException e) {
            throw new LocalException("CERTIFICATES_UNREADABLE", authority() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Makes them anew by the JDK's keytool, good for a year. Blocks some two seconds.
     *
     * @param names whom the certificate is for, in keytool's words: {@code dns:localhost,ip:127.0.0.1}
     * @param age how much of that year is over
     * @throws LocalException {@code CERTIFICATES_NOT_MADE}
     */
    public Certificates make(String names, Duration age) {
        return make(names, age, false);
    }

    /** As {@link #make}, and a {@link #client} too: it cannot be signed later. */
    public Certificates makeWithClient(String names, Duration age) {
        return make(names, age, true);
    }

    private Certificates make(String names, Duration age, boolean withClient) {
        Folders.delete(folder);
        PrivateFile.createFolders(folder);
        String password = Secrets.newPassword();
        // A name of its own for each authority: whoever trusts several can tell them apart.
        keytool(
                password,
                age,
                "CN=Warren's authority of " + Instant.now(),
                "-alias %s -ext bc:c=ca:true,pathlen:0 -ext ku:c=keyCertSign".formatted(AUTHORITY));
        keytool(
                password,
                age,
                "CN=Warren",
                "-alias %s -signer %s -ext san=%s -ext ku:c=digitalSignature -ext eku=serverAuth,clientAuth"
                        .formatted(PEER, AUTHORITY, names));
        if (withClient) {
            keytool(
                    password,
                    age,
                    "CN=Warren's listeners",
                    "-alias %s -signer %s -ext ku:c=digitalSignature -ext eku=clientAuth".formatted(CLIENT, AUTHORITY));
        }
        try {
            share(password);
        } catch (GeneralSecurityException | IOException e) {
            throw new LocalException(
                    "CERTIFICATES_NOT_MADE",
                    "could not write the certificate files in " + folder + ": " + e.getMessage(),
                    e);
        }
        return this;
    }

    private void keytool(String password, Duration age, String owner, String options) {
        var words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-keystore",
                keys().toString(),
                "-dname",
                owner));
        words.addAll(List.of(
                "-J-XX:TieredStopAtLevel=1 -storepass:env PASSWORD -keyalg EC -groupname secp256r1 -startdate -%sS -validity %s %s"
                        .formatted(age.toSeconds(), DAYS, options)
                        .split(" ")));
        Command.Outcome outcome = new Command(words, Map.of("PASSWORD", password)).run();
        if (!outcome.succeeded()) {
            throw new LocalException("CERTIFICATES_NOT_MADE", "keytool failed for " + folder + ": " + outcome.tail());
        }
    }

    /** To servers and JVMs, to each in the form that it reads. */
    private void share(String password) throws GeneralSecurityException, IOException {
        char[] secret = password.toCharArray();
        KeyStore keys = KeyStore.getInstance(keys().toFile(), secret);
        KeyStore trusted = KeyStore.getInstance(keys.getType());
        trusted.load(null, null);
        trusted.setCertificateEntry(AUTHORITY, keys.getCertificate(AUTHORITY));
        keys.deleteEntry(AUTHORITY);
        if (keys.containsAlias(CLIENT)) {
            PrivateFile.write(clientFile(), keyAndCertificate(keys, CLIENT, secret));
            keys.deleteEntry(CLIENT);
        }
        save(keys, keys(), secret);
        save(trusted, trusted(), secret);
        PrivateFile.write(jvmOptions(), """
                "-Djavax.net.ssl.trustStore=%s"
                "-Djavax.net.ssl.trustStorePassword=%s"
                "-Djavax.net.ssl.keyStore=%s"
                "-Djavax.net.ssl.keyStorePassword=%s"
                """.formatted(trusted(), password, keys(), password));
        PrivateFile.write(
                authority(),
                pem("CERTIFICATE", trusted.getCertificate(AUTHORITY).getEncoded()));
        // The last: where it is, all are.
        PrivateFile.write(server(), keyAndCertificate(keys, PEER, secret));
    }

    private static String keyAndCertificate(KeyStore keys, String alias, char[] secret)
            throws GeneralSecurityException {
        return pem("PRIVATE KEY", keys.getKey(alias, secret).getEncoded())
                + pem("CERTIFICATE", keys.getCertificate(alias).getEncoded());
    }

    private static void save(KeyStore store, Path file, char[] password) throws GeneralSecurityException, IOException {
        var bytes = new ByteArrayOutputStream();
        store.store(bytes, password);
        PrivateFile.write(file, bytes.toByteArray());
    }

    private static String pem(String what, byte[] encoded) {
        return "-----BEGIN %s-----%n%s%n-----END %1$s-----%n".formatted(what, LINES.encodeToString(encoded));
    }

    /** Has this JVM trust the authority and show the certificate. To be called before it speaks TLS for the first time. */
    public void useHere() {
        properties().forEach(System::setProperty);
    }

    /** GreenMail looks for them nowhere else. */
    public void giveGreenMail() {
        System.setProperty("greenmail.tls.keystore.file", keys().toString());
        System.setProperty("greenmail.tls.keystore.password", properties().get("javax.net.ssl.keyStorePassword"));
    }

    /** For one client or server, whatever its JVM trusts. */
    public SSLContext context() {
        Map<String, String> properties = properties();
        char[] password =
                properties.getOrDefault("javax.net.ssl.keyStorePassword", "").toCharArray();
        try {
            var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(KeyStore.getInstance(keys().toFile(), password), password);
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(KeyStore.getInstance(trusted().toFile(), password));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new LocalException("CERTIFICATES_UNREADABLE", folder + ": " + e.getMessage(), e);
        }
    }

    private Map<String, String> properties() {
        try {
            return Files.readAllLines(jvmOptions()).stream()
                    .map(line ->
                            line.substring("\"-D".length(), line.length() - 1).split("=", 2))
                    .collect(Collectors.toMap(property -> property[0], property -> property[1]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
