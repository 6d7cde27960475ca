package io.convoy.cli.commands;

import io.quarkus.runtime.annotations.QuarkusMain;

/** The entry point of every command. Only {@code up} starts the server in this process. */
@QuarkusMain
public final class ConvoyMain {

    private ConvoyMain() {}

    public static void main(String... arguments) {
        System.exit(ConvoyCommand.createCommandLineFor(arguments).execute(arguments));
    }
}
