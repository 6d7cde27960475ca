package io.convoy.lab.files;

import java.nio.file.Path;

/** Locates the files that ship with Convoy, such as the sample inventories. */
public final class Installation {

    private Installation() {}

    /**
     * Resolves a path below the root of the archive or checkout, which {@code bin/convoy} passes in a system property.
     * Without that property, the working directory is the root.
     */
    public static Path resolve(String directory, String... names) {
        return Path.of(System.getProperty("convoy.installation", "")).resolve(Path.of(directory, names));
    }
}
