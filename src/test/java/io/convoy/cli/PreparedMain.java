package io.convoy.cli;

import io.convoy.cli.commands.ConvoyMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Stands in for Quarkus's launcher in the jar that {@code .ci/prepare-servers} creates. */
public final class PreparedMain {
    private PreparedMain() {}

    /** Runs Convoy. For the class archive, it first loads the classes that the file in {@code -Dpreload} lists. */
    public static void main(String[] arguments) throws IOException {
        System.setProperty("java.util.logging.manager", "org.jboss.logmanager.LogManager");
        String list = System.getProperty("preload");
        if (list != null) {
            Files.readAllLines(Path.of(list)).forEach(PreparedMain::load);
        }
        ConvoyMain.main(arguments);
    }

    private static void load(String name) {
        try {
            Class.forName(name, false, PreparedMain.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError e) {
            // The class needs an optional library, so no server uses it.
        }
    }
}
