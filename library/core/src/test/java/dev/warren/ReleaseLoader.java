package dev.warren;

import java.io.File;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

/**
 * This JVM's class path with another release of the library. It has its own resources and its own copy of Warren's
 * classes, and shares the classes of the dependencies with the JVM.
 */
final class ReleaseLoader extends URLClassLoader {

    static {
        registerAsParallelCapable();
    }

    ReleaseLoader(String replacedJar, String jar) {
        super(new URL[0], getPlatformClassLoader());
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            try {
                addURL(Path.of(entry.equals(replacedJar) ? jar : entry).toUri().toURL());
            } catch (MalformedURLException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return name.startsWith("dev.warren.")
                ? super.loadClass(name, resolve)
                : getSystemClassLoader().loadClass(name);
    }
}
