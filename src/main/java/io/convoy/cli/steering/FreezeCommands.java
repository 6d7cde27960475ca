package io.convoy.cli.steering;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.api.status.ClusterStatusBody;
import io.convoy.api.status.SchemaFreezeBody;
import io.convoy.cli.client.Answers;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.Session;
import io.convoy.cli.output.Times;
import io.convoy.inventory.model.Plurals;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that set and lift an operator's schema freeze. Each method is a top-level command. */
@Command(name = "freezes")
final class FreezeCommands {

    private static final List<Column> COLUMNS = List.of(
            Column.at("cluster", "/cluster"),
            Column.at("until", "/until"),
            Column.at("enforced", "/enforcedAt"),
            Column.at("reason", "/reason"));

    @Command(
            name = "freeze",
            description = "Refuse permits, drops and truncations on a cluster for a limited time.",
            mixinStandardHelpOptions = true)
    static int freeze(
            @Parameters(paramLabel = "CLUSTER", description = "The cluster's name.") String cluster,
            @Option(names = "--reason", required = true, description = "The reason; jobs that are refused see it.")
                    String reason,
            @Option(
                            names = "--until",
                            required = true,
                            paramLabel = "TIME",
                            description =
                                    "When it ends: a time with its zone (2027-01-31T06:00Z), or a duration from now (30m, 8h, 2d).")
                    String until,
            @Mixin Session session) {
        Instant end = Until.parse(until, Clock.systemUTC().instant());
        JsonNode answer = session.convoy()
                .put(path(cluster) + "/schema-freeze", Map.of("reason", reason, "until", end.toString()));
        SchemaFreezeBody freeze = Answers.read(answer, SchemaFreezeBody.class);
        session.show(
                answer,
                COLUMNS,
                List.of(
                        "Frozen: the schema of " + cluster + ", until " + Times.minute(freeze.until()),
                        describeEnforcement(freeze)));
        return 0;
    }

    private static String describeEnforcement(SchemaFreezeBody freeze) {
        if (freeze.enforcedAt() != null) {
            return "No permit is open, and every node refuses drops and truncations.";
        }
        int permits = freeze.openPermits();
        return permits > 0
                ? Plurals.format(permits, "permit is", "permits are")
                        + " still open. Repeat this command until none is, then start your work."
                : "No permit is open, but a node does not answer or has no guardrail against drops. Convoy keeps trying.";
    }

    @Command(name = "unfreeze", description = "End an operator's schema freeze early.", mixinStandardHelpOptions = true)
    static int unfreeze(
            @Parameters(paramLabel = "CLUSTER", description = "The cluster's name.") String cluster,
            @Mixin Session session) {
        ConvoyClient convoy = session.convoy();
        convoy.delete(path(cluster) + "/schema-freeze");
        ClusterStatusBody.SchemaChanges changes =
                convoy.get(path(cluster) + "/status", ClusterStatusBody.class).schemaChanges();
        session.did(
                cluster,
                "unfrozen",
                "Unfrozen: " + cluster + ". Schema changes are "
                        + (changes.allowed() ? "allowed" : "still not allowed: " + changes.reason()));
        return 0;
    }

    private static String path(String cluster) {
        return "/clusters/" + UrlText.of(cluster);
    }
}
