package dev.warren.system.topology;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;

/** Loads a service's compiled classes and their libraries. The commands may have an older build of those classes. */
final class ServiceClasses extends URLClassLoader {

    private final Path classes;

    ServiceClasses(Path folder) throws IOException {
        super(new URL[0], ServiceClasses.class.getClassLoader());
        classes = folder.resolve("target/classes");
        addURL(classes.toUri().toURL());
        File[] libraries = folder.resolve("target/lib").toFile().listFiles();
        for (File library : libraries == null ? new File[0] : libraries) {
            addURL(library.toURI().toURL());
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!Files.exists(classes.resolve(name.replace('.', '/') + ".class"))) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded != null ? loaded : findClass(name);
    }
}
