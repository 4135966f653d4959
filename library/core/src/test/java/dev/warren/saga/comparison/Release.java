package dev.warren.saga.comparison;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Loads {@link Run} together with a released jar in place of the current code. */
final class Release extends URLClassLoader {

    private static final String OWN = "dev.warren.";

    Release(String jar) throws IOException {
        super(
                new URL[] {
                    Path.of(jar).toUri().toURL(),
                    Run.class.getProtectionDomain().getCodeSource().getLocation()
                },
                Run.class.getClassLoader());
    }

    @SuppressWarnings("unchecked") // the signature of Run.of
    List<Row> run(long seed, @Nullable String matching) throws ReflectiveOperationException {
        Method run = loadClass(Run.class.getName()).getMethod("of", long.class, String.class);
        return ((List<List<String>>) run.invoke(null, seed, matching))
                .stream().map(Row::of).toList();
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(OWN)) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded != null ? loaded : findClass(name);
    }

    @Override
    public @Nullable URL getResource(String name) {
        return name.startsWith(OWN.replace('.', '/')) ? findResource(name) : super.getResource(name);
    }
}
