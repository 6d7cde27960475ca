package io.convoy.cli.control;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ApiResponses;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.CommandSession;
import io.convoy.cli.output.TimestampFormatter;
import io.convoy.common.base.Plurals;
import io.convoy.web.api.status.ClusterStatusBody;
import io.convoy.web.api.status.SchemaFreezeBody;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The commands with which an operator starts and ends a schema freeze, during which a Cassandra cluster refuses to drop
 * or truncate tables. Each method is a top-level command.
 *
 * <p>A <em>permit</em> is a client job's time-limited right to change the schema. A freeze refuses new permits, and is
 * enforced on the nodes once the open ones have ended.
 */
final class FreezeCommands {

    private static final List<Column> COLUMNS = List.of(
            Column.fromPointer("cluster", "/cluster"),
            Column.fromPointer("until", "/until"),
            Column.fromPointer("enforced", "/enforcedAt"),
            Column.fromPointer("reason", "/reason"));

    @Command(
            name = "freeze",
            description = "Refuse permits on a cluster for a limited time, and drops and truncations where it can.",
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
            @Mixin CommandSession session) {
        Instant end = EndTimeParser.parse(until, session.client().readNow());
        JsonNode response = session.client()
                .put(clusterPath(cluster) + "/schema-freeze", Map.of("reason", reason, "until", end.toString()));
        SchemaFreezeBody freeze = ApiResponses.read(response, SchemaFreezeBody.class);
        session.printResult(
                response,
                COLUMNS,
                List.of(
                        "Frozen: the schema of " + cluster + ", until "
                                + TimestampFormatter.formatToMinute(freeze.until()),
                        describeEnforcement(freeze)));
        return 0;
    }

    private static String describeEnforcement(SchemaFreezeBody freeze) {
        if (freeze.effect() != null) {
            return "No permit is open, and " + freeze.effect() + ".";
        }
        // A server of an earlier release sends no effect.
        if (freeze.enforcedAt() != null) {
            return "No permit is open, and every node refuses drops and truncations.";
        }
        int openPermits = freeze.openPermits();
        return openPermits > 0
                ? Plurals.format(openPermits, "permit is", "permits are")
                        + " still open. Repeat this command until none is, then start your work."
                : "No permit is open, but a node does not answer or still allows drops. Convoy keeps trying.";
    }

    @Command(name = "unfreeze", description = "End an operator's schema freeze early.", mixinStandardHelpOptions = true)
    static int unfreeze(
            @Parameters(paramLabel = "CLUSTER", description = "The cluster's name.") String cluster,
            @Mixin CommandSession session) {
        ConvoyClient client = session.client();
        client.delete(clusterPath(cluster) + "/schema-freeze");
        ClusterStatusBody.SchemaChanges schemaChanges = client.get(
                        clusterPath(cluster) + "/status", ClusterStatusBody.class)
                .schemaChanges();
        session.printActionResult(
                cluster,
                "unfrozen",
                "Unfrozen: " + cluster + ". Schema changes are "
                        + (schemaChanges.allowed() ? "allowed" : "still not allowed: " + schemaChanges.reason()));
        return 0;
    }

    private static String clusterPath(String cluster) {
        return "/clusters/" + UrlText.encode(cluster);
    }
}
