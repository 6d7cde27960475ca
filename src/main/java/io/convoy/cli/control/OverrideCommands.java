package io.convoy.cli.control;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ApiResponses;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.CommandSession;
import io.convoy.web.api.runs.RunDetail;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The commands for a run that is stuck: {@code override}, {@code waive} and {@code abandon}. Each method is a top-level
 * command.
 *
 * <p>A <em>run</em> is one execution of a cluster's migration plan. A <em>guard</em> is a check that runs just before
 * data is deleted. A run's <em>leases</em> are the settings that it has changed temporarily, and its <em>evidence</em>
 * is its report for auditors.
 */
final class OverrideCommands {

    static final String REASON_DESCRIPTION = "The reason, for the audit record and the evidence.";

    @Command(
            name = "override",
            description = {
                "Mark a run's current step, or its undo, as done by hand.",
                "If a guard against deleting data objects, name each loss with --lose; Convoy then carries the step out.",
                "See also: waive, abandon."
            },
            mixinStandardHelpOptions = true)
    static int override(
            @Mixin RunSelectionOptions selection,
            @Parameters(index = "1", paramLabel = "STEP", description = "The id of the current step.") String step,
            @Option(
                            names = "--lose",
                            paramLabel = "NAME",
                            description = "Data that you accept to lose, as the guard names it.")
                    @Nullable
                    List<String> lose,
            @Option(names = "--reason", required = true, description = REASON_DESCRIPTION) String reason,
            @Mixin CommandSession session) {
        JsonNode response = postRunAction(
                session,
                selection,
                "steps/" + UrlText.encode(step) + "/override",
                Map.of("reason", reason, "lose", lose == null ? List.of() : lose));
        return selection.reportOrFollow(session, response, "has its override of " + step, expectedFinalState(response));
    }

    @Command(
            name = "waive",
            description = "Leave named clients, groups or tables out of a run's checks.",
            mixinStandardHelpOptions = true)
    static int waive(
            @Mixin RunSelectionOptions selection,
            @Parameters(
                            index = "1..*",
                            arity = "1..*",
                            paramLabel = "NAME",
                            description = "As convoy explain shows it, for example group:reports.")
                    List<String> names,
            @Option(names = "--reason", required = true, description = REASON_DESCRIPTION) String reason,
            @Mixin CommandSession session) {
        JsonNode response = postRunAction(session, selection, "waivers", Map.of("reason", reason, "names", names));
        return selection.reportOrFollow(
                session, response, "continues without " + String.join(", ", names), expectedFinalState(response));
    }

    @Command(
            name = "abandon",
            description = "End a run where it stands, release its leases and list what is left. Nothing is deleted.",
            mixinStandardHelpOptions = true)
    static int abandon(
            @Mixin RunSelectionOptions selection,
            @Option(names = "--reason", required = true, description = REASON_DESCRIPTION) String reason,
            @Mixin CommandSession session) {
        JsonNode response = postRunAction(session, selection, "abandon", Map.of("reason", reason));
        RunDetail abandoned = ApiResponses.read(response, RunDetail.class);
        List<String> lines =
                new ArrayList<>(List.of("The run of " + abandoned.summary().cluster() + " is abandoned. It leaves:"));
        abandoned.left().forEach(leftover -> lines.add("  " + leftover.text()));
        session.printResult(response, RunSelectionOptions.COLUMNS, lines);
        return 0;
    }

    static JsonNode postRunAction(
            CommandSession session, RunSelectionOptions selection, String action, Map<String, ?> body) {
        ConvoyClient client = session.client();
        return client.post("/runs/" + selection.findRun(client).summary().id() + "/" + action, body);
    }

    /**
     * Returns the final run state for which {@code --wait} exits with 0: {@code ROLLED_BACK} if the run has begun a
     * rollback, and {@code SUCCEEDED} otherwise.
     */
    static String expectedFinalState(JsonNode response) {
        RunDetail run = ApiResponses.read(response, RunDetail.class);
        boolean isRollingBack = run.summary().state().equals("ROLLING_BACK")
                || run.steps().stream()
                        .flatMap(step -> step.attempts().stream())
                        .anyMatch(attempt -> attempt.direction().equals("BACK"));
        return isRollingBack ? "ROLLED_BACK" : "SUCCEEDED";
    }
}
