package dev.warren.system.bench;

import dev.warren.local.errors.LocalException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.SQLException;

/**
 * Runs another build's {@link LocalDeployment}, with only the interface {@link Deployment} in common. That build's
 * launcher then decides on JVM flags, broker definitions and server settings, as in its own {@code ./warren up}.
 */
final class BuildClassLoader extends URLClassLoader {
    private static final String HOME = "warren.home";
    private static final ClassLoader OURS = BuildClassLoader.class.getClassLoader();

    private final Build build;

    /** @param jar its manifest lists the libraries */
    BuildClassLoader(Build build, Path jar) {
        super(new URL[] {url(jar)}, getPlatformClassLoader());
        this.build = build;
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(jar + " has no URL", e);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        return name.startsWith(Deployment.class.getName()) ? OURS.loadClass(name) : super.findClass(name);
    }

    Deployment deployment(Path folder, Path programs) {
        // The build reads the descriptions of its services from this folder, once, when its classes are initialized.
        String ourHome = System.setProperty(HOME, build.project().toString());
        Object deployment;
        try {
            deployment = inside(() -> loadClass(LocalDeployment.class.getName())
                    .getConstructor(Path.class, Path.class, Path.class)
                    .newInstance(build.project(), folder, programs));
        } catch (SQLException e) {
            throw failed(e);
        } finally {
            if (ourHome == null) {
                System.clearProperty(HOME);
            } else {
                System.setProperty(HOME, ourHome);
            }
        }
        return (Deployment) Proxy.newProxyInstance(
                OURS,
                new Class<?>[] {Deployment.class},
                (proxy, method, arguments) -> inside(() -> method.invoke(deployment, arguments)));
    }

    /** Libraries find their services and resources through the context class loader. */
    private Object inside(Call call) throws SQLException {
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(this);
        try {
            return call.run();
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof SQLException refused) {
                throw refused;
            }
            throw failed(e.getTargetException());
        } catch (ReflectiveOperationException | LinkageError e) {
            throw failed(e);
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    private LocalException failed(Throwable cause) {
        boolean isIncompatible = cause instanceof ClassNotFoundException || cause instanceof LinkageError;
        return isIncompatible
                ? new LocalException(
                        "BUILD_INCOMPATIBLE",
                        "The launcher of %s lacks code that the benchmark calls (%s). Compare with the latest release or a later"
                                        .formatted(build.name(), cause)
                                + " revision",
                        cause)
                : new LocalException("OTHER_BUILD_FAILED", build.name() + ": " + cause.getMessage(), cause);
    }

    private interface Call {
        Object run() throws ReflectiveOperationException;
    }
}
