package io.convoy.cli.commands;

import io.restassured.RestAssured;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;

/** Runs Convoy's CLI commands in this JVM against the test's server. */
public final class CliRunner {

    private CliRunner() {}

    /** The exit code, standard output and standard error of a command. */
    public record CommandOutput(int exitCode, String out, String err) {}

    public static CommandOutput run(String... arguments) {
        List<String> argumentsWithUrl = new ArrayList<>(List.of(arguments));
        argumentsWithUrl.add("--url=" + RestAssured.baseURI + ":" + RestAssured.port);
        return runWithoutServer(argumentsWithUrl.toArray(String[]::new));
    }

    /** Runs a command without adding the test server's URL. */
    public static CommandOutput runWithoutServer(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = ConvoyCommand.createCommandLineFor(arguments)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
        return new CommandOutput(exitCode, out.toString(), err.toString());
    }
}
