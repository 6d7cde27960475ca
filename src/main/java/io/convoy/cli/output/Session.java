package io.convoy.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.ServerContexts;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The picocli mixin of all commands that call a server. It selects the server and prints responses in the requested
 * output format.
 */
public final class Session {

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "The server (default: CONVOY_URL, the context in use, or this machine).")
    @Nullable
    String url;

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "A server that ./convoy context knows by this name.")
    @Nullable
    String context;

    @Mixin
    Output output;

    @Spec(Spec.Target.MIXEE)
    CommandSpec command;

    public ConvoyClient convoy() {
        Map<String, String> environment = new HashMap<>(System.getenv());
        if (url != null) {
            environment.put("CONVOY_URL", url);
        }
        ServerContexts contexts = ServerContexts.of(environment);
        return contexts.meant(Optional.ofNullable(context), environment)
                .map(name -> contexts.client(name, environment))
                .orElseGet(() -> ConvoyClient.of(environment));
    }

    public PrintWriter out() {
        return command.commandLine().getOut();
    }

    public PrintWriter err() {
        return command.commandLine().getErr();
    }

    /** Returns whether the output format is a table for reading, as opposed to a format for programs. */
    public boolean isForPeople() {
        return output.form == Output.Form.TABLE || output.form == Output.Form.WIDE;
    }

    /** Returns whether the output format prints the whole response instead of selected columns. */
    boolean isForTrees() {
        return output.form == Output.Form.JSON || output.form == Output.Form.YAML;
    }

    public void list(JsonNode items, List<Column> columns) {
        output.list(out(), items, columns);
    }

    /**
     * Prints lines in the human-readable formats only. Machine-readable output already contains the same information.
     */
    public void say(List<String> lines) {
        if (isForPeople()) {
            lines.forEach(out()::println);
            out().flush();
        }
    }

    /** Prints the result of an action for which the server returns no response body. */
    public void did(String name, String act, String words) {
        show(
                JsonNodeFactory.instance.objectNode().put("name", name).put("done", act),
                List.of(Column.at("name", "/name"), Column.at("done", "/done")),
                List.of(words));
    }

    /** Returns the exception for an invalid command line. Throwing it prints the usage and exits with code 2. */
    public ParameterException misused(String message) {
        return new ParameterException(command.commandLine(), message);
    }

    /**
     * Prints a single result: the messages in a human-readable format, otherwise the whole JSON or the given columns.
     */
    public void show(JsonNode thing, List<Column> columns, List<String> words) {
        if (isForPeople()) {
            say(words);
        } else if (isForTrees()) {
            list(thing, columns);
        } else if (columns.isEmpty()) {
            throw misused("This has no columns: use -o json or -o yaml");
        } else {
            list(JsonNodeFactory.instance.arrayNode().add(thing), columns);
        }
    }
}
