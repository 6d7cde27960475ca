package io.convoy.cli.commands;

import io.convoy.cli.client.Pages;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.Listing;
import io.convoy.cli.output.Session;
import io.convoy.cli.output.Watching;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code get} command, which lists the server's resources of one kind. */
@Command(
        name = "get",
        description = "List clusters, runs, waves, holds, limits, calendars, versions of the program, or subscribers.",
        mixinStandardHelpOptions = true)
final class GetCommand implements Callable<Integer> {

    @Parameters(paramLabel = "WHAT", description = "${COMPLETION-CANDIDATES}")
    Listing what;

    @Option(
            names = {"-l", "--select"},
            paramLabel = "SELECTOR",
            description = "Only clusters such as tier=gold, 'region=aws/*; nodes<=12' or label:app=shop.")
    @Nullable
    String select;

    @Option(names = "--state", description = "Only clusters or runs in this state, for example needs_attention.")
    @Nullable
    String state;

    @Option(names = "--wave", description = "Only clusters of this wave.")
    @Nullable
    String wave;

    @Option(names = "--cluster", description = "Only runs of this cluster.")
    @Nullable
    String cluster;

    @Mixin
    Watching watching;

    @Mixin
    Session session;

    @Override
    public Integer call() {
        String path = what.path() + filter();
        watching.list(session, () -> Pages.all(session.convoy(), path), what.columns());
        return 0;
    }

    /**
     * Builds the query string from the given filters. The server rejects a filter that does not apply to the listed
     * kind.
     */
    private String filter() {
        Map<String, @Nullable String> given = new LinkedHashMap<>();
        given.put("select", select);
        given.put("state", state);
        given.put("wave", wave);
        given.put("cluster", cluster);
        String separator = what.path().contains("?") ? "&" : "?";
        String query = given.entrySet().stream()
                .filter(one -> one.getValue() != null)
                .map(one -> one.getKey() + "=" + UrlText.of(String.valueOf(one.getValue())))
                .collect(Collectors.joining("&"));
        return query.isEmpty() ? "" : separator + query;
    }
}
