package io.convoy.cli.commands;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.convoy.base.SecretReference;
import io.convoy.cli.client.ServerContexts;
import io.convoy.cli.client.ServerContexts.Known;
import io.convoy.cli.client.ServerContexts.Server;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.Output;
import java.io.PrintWriter;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code context} command, which manages named servers and selects the one that other commands use. */
@Command(
        name = "context",
        description = "Name the servers that you work with, and choose the one in use.",
        mixinStandardHelpOptions = true)
final class ContextCommand {

    private static final List<Column> COLUMNS = List.of(
            Column.at("name", "/name"),
            Column.by("in use", item -> item.path("current").asBoolean() ? "yes" : ""),
            Column.at("server", "/url"),
            Column.at("token", "/token"));

    private final ServerContexts contexts;

    @Spec
    CommandSpec command;

    ContextCommand() {
        this(ServerContexts.of(System.getenv()));
    }

    ContextCommand(ServerContexts contexts) {
        this.contexts = contexts;
    }

    @Command(name = "list", description = "List the servers you have named.", mixinStandardHelpOptions = true)
    int list(@Mixin Output output) {
        Known known = contexts.known();
        ArrayNode items = new ObjectMapper().createArrayNode();
        known.servers().forEach((name, server) -> items.addObject()
                .put("name", name)
                .put("current", name.equals(known.current()))
                .put("url", server.url().toString())
                .put("token", server.token() == null ? "" : server.token().value()));
        output.list(out(), items, COLUMNS);
        return 0;
    }

    @Command(name = "add", description = "Name a server, or change it.", mixinStandardHelpOptions = true)
    int add(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--url", paramLabel = "URL", required = true, description = "Its address.") URI url,
            @Option(
                            names = "--token",
                            paramLabel = "REFERENCE",
                            description = "Where its token is: env:NAME or file:/path, never the token itself"
                                    + " (default: env:CONVOY_TOKEN).")
                    @Nullable
                    String token) {
        try {
            contexts.add(name, new Server(url, token == null ? null : new SecretReference(token)));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), String.valueOf(e.getMessage()), e);
        }
        return say("In use: " + contexts.known().current());
    }

    @Command(name = "use", description = "Send the next commands to this server.", mixinStandardHelpOptions = true)
    int use(@Parameters(paramLabel = "NAME") String name) {
        contexts.use(name);
        return say("In use: " + name + ", " + contexts.known().named(name).url());
    }

    @Command(name = "remove", description = "Remove a named server.", mixinStandardHelpOptions = true)
    int remove(@Parameters(paramLabel = "NAME") String name) {
        contexts.remove(name);
        return say("Removed: " + name);
    }

    private int say(String words) {
        out().println(words);
        out().flush();
        return 0;
    }

    private PrintWriter out() {
        return command.commandLine().getOut();
    }
}
