package io.convoy.cli.steering;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.api.program.HoldView;
import io.convoy.cli.client.Answers;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.Listing;
import io.convoy.cli.output.Session;
import io.convoy.cli.output.Times;
import io.convoy.inventory.model.Plurals;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that put clusters on hold and release them. Each method is a top-level command. */
@Command(name = "holds")
final class HoldCommands {

    private static final String SCOPE = "program, wave:NAME, region:PROVIDER/REGION, or a cluster's name.";

    @Command(
            name = "hold",
            description = "Stop clusters at their next safe point; ./convoy get holds lists all holds.",
            mixinStandardHelpOptions = true)
    static int hold(
            @Parameters(paramLabel = "SCOPE", description = SCOPE) String scope,
            @Option(names = "--reason", description = "The reason.", defaultValue = "no reason given") String reason,
            @Option(
                            names = "--until",
                            paramLabel = "TIME",
                            description = "When it ends automatically: a time with its zone (2027-01-31T06:00Z), or a"
                                    + " duration from now (30m, 8h, 2d). Without it the hold stays until it is"
                                    + " released.")
                    @Nullable
                    String until,
            @Option(names = "--allow-empty", description = "Set the hold even if it matches no cluster.")
                    boolean allowEmpty,
            @Mixin Session session) {
        Map<String, String> order = new HashMap<>(Map.of("reason", reason));
        if (until != null) {
            order.put("until", Until.parse(until, Clock.systemUTC().instant()).toString());
        }
        JsonNode held = session.convoy().put(path(scope) + (allowEmpty ? "?allowEmpty=true" : ""), order);
        session.show(held, Listing.HOLDS.columns(), List.of(words(Answers.read(held, HoldView.class))));
        return 0;
    }

    private static String words(HoldView hold) {
        return "Held: " + hold.scope() + ", " + Plurals.format(hold.clusters(), "cluster") + ", "
                + Times.describeEnd(hold);
    }

    @Command(name = "release", description = "End a hold.", mixinStandardHelpOptions = true)
    static int release(@Parameters(paramLabel = "SCOPE", description = SCOPE) String scope, @Mixin Session session) {
        ConvoyClient convoy = session.convoy();
        String named = named(scope);
        List<String> standing = convoy.getItems("/holds", HoldView.class).stream()
                .map(HoldView::scope)
                .toList();
        convoy.delete(path(scope));
        boolean stood = standing.stream().anyMatch(named::equalsIgnoreCase);
        session.did(
                named,
                stood ? "released" : "nothing",
                stood
                        ? "Released: " + named
                        : "There was no hold on " + named + "; current holds: "
                                + (standing.isEmpty() ? "none" : String.join(", ", standing)));
        return 0;
    }

    private static String path(String scope) {
        return "/holds/" + UrlText.of(named(scope));
    }

    /** Adds the prefix {@code cluster:} to a scope that is only a name. */
    private static String named(String scope) {
        return scope.contains(":") || scope.equalsIgnoreCase("program") ? scope : "cluster:" + scope;
    }
}
