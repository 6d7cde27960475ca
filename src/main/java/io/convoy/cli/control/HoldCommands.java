package io.convoy.cli.control;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ApiResponses;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.CommandSession;
import io.convoy.cli.output.Listing;
import io.convoy.cli.output.TimestampFormatter;
import io.convoy.common.base.Plurals;
import io.convoy.web.api.program.HoldView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The commands that set and release holds, which pause the migration of selected clusters at their next safe point.
 * Each method is a top-level command.
 */
final class HoldCommands {

    private static final String SCOPE_DESCRIPTION = "program, wave:NAME, region:PROVIDER/REGION, or a cluster's name.";

    @Command(
            name = "hold",
            description = "Stop clusters at their next safe point; convoy get holds lists all holds.",
            mixinStandardHelpOptions = true)
    static int hold(
            @Parameters(paramLabel = "SCOPE", description = SCOPE_DESCRIPTION) String scope,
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
            @Mixin CommandSession session) {
        Map<String, String> request = new HashMap<>(Map.of("reason", reason));
        if (until != null) {
            request.put(
                    "until",
                    EndTimeParser.parse(until, session.client().readNow()).toString());
        }
        JsonNode hold = session.client().put(holdPath(scope) + (allowEmpty ? "?allowEmpty=true" : ""), request);
        session.printResult(
                hold, Listing.HOLDS.columns(), List.of(describeHold(ApiResponses.read(hold, HoldView.class))));
        return 0;
    }

    private static String describeHold(HoldView hold) {
        return "Held: " + hold.scope() + ", " + Plurals.format(hold.clusters(), "cluster") + ", "
                + TimestampFormatter.describeEnd(hold);
    }

    @Command(
            name = "release",
            description = {"End a hold.", "check:NAME ignores a failing health check for an hour."},
            mixinStandardHelpOptions = true)
    static int release(
            @Parameters(paramLabel = "SCOPE", description = SCOPE_DESCRIPTION) String scope,
            @Mixin CommandSession session) {
        ConvoyClient client = session.client();
        String qualifiedScope = qualifyScope(scope);
        List<String> heldScopes = client.getItems("/holds", HoldView.class).stream()
                .map(HoldView::scope)
                .toList();
        client.delete(holdPath(scope));
        boolean wasHeld = heldScopes.stream().anyMatch(qualifiedScope::equalsIgnoreCase);
        session.printActionResult(
                qualifiedScope,
                wasHeld ? "released" : "nothing",
                wasHeld
                        ? "Released: " + qualifiedScope
                                + (qualifiedScope.startsWith("check:")
                                        ? "; the check is ignored for an hour, or until it has recovered"
                                        : "")
                        : "There was no hold on " + qualifiedScope + "; current holds: "
                                + (heldScopes.isEmpty() ? "none" : String.join(", ", heldScopes)));
        return 0;
    }

    private static String holdPath(String scope) {
        return "/holds/" + UrlText.encode(qualifyScope(scope));
    }

    /**
     * Returns the full form of a hold's scope, which says what the hold pauses: {@code program} (all clusters), {@code
     * wave:NAME}, {@code region:NAME} or {@code cluster:NAME}. A bare name is taken as a cluster.
     */
    private static String qualifyScope(String scope) {
        return scope.contains(":") || scope.equalsIgnoreCase("program") ? scope : "cluster:" + scope;
    }
}
