package io.convoy;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists Convoy's compiled classes by their files. ArchUnit cannot do that in a Quarkus test: it does not know the {@code quarkus:} URLs
 * of the class loader, and logs a stack trace for every class that it tries to resolve.
 */
public final class CompiledClasses {

    private static final Path ROOT = Path.of("target", "classes");

    private CompiledClasses() {}

    /** Lists the classes in a package and its subpackages that have the annotation. */
    public static List<Class<?>> listAnnotated(String packageName, Class<? extends Annotation> annotation) {
        try (Stream<Path> files = Files.walk(ROOT.resolve(packageName.replace('.', '/')))) {
            return files.map(file -> ROOT.relativize(file).toString())
                    .filter(name -> name.endsWith(".class"))
                    .<Class<?>>map(name ->
                            load(name.substring(0, name.lastIndexOf('.')).replace(File.separatorChar, '.')))
                    .filter(type -> type.isAnnotationPresent(annotation))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, CompiledClasses.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }
}
