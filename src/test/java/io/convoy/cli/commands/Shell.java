package io.convoy.cli.commands;

import io.restassured.RestAssured;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;

/** Runs Convoy's CLI commands in this JVM against the test's server. */
final class Shell {

    private Shell() {}

    /** The exit code, standard output and standard error of a command. */
    record Answer(int exitCode, String out, String err) {}

    static Answer type(String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.add("--url=" + RestAssured.baseURI + ":" + RestAssured.port);
        return typeOnly(all.toArray(String[]::new));
    }

    /** Runs a command without adding the test server's URL. */
    static Answer typeOnly(String... words) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = ConvoyCommand.createCommandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(words);
        return new Answer(exitCode, out.toString(), err.toString());
    }
}
