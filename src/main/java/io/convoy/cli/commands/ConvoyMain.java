package io.convoy.cli.commands;

import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.annotations.QuarkusMain;

/** The entry point of every command. Only {@code up} starts the server in this process. */
@QuarkusMain
public final class ConvoyMain {

    /** Quarkus makes this class a bean, and its build complains of a private constructor. */
    ConvoyMain() {}

    public static void main(String... arguments) {
        int exitCode = ConvoyCommand.createCommandLineFor(arguments).execute(arguments);
        // After a change of the sources, quarkus:dev stops the server and calls this method again in the same JVM.
        if (LaunchMode.current() != LaunchMode.DEVELOPMENT) {
            System.exit(exitCode);
        }
    }
}
