package io.convoy.cli.commands;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.convoy.cli.client.ApiResponses;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.CommandSession;
import io.convoy.common.base.Json;
import io.convoy.common.base.Plurals;
import io.convoy.web.api.plans.ApprovalResult;
import io.convoy.web.api.plans.ApprovalResult.ApprovalOutcome;
import io.convoy.web.api.plans.BulkApprovals;
import io.convoy.web.api.plans.ReviewedPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Approves many plans, or previews their approval, and prints the outcome of each and a summary. */
final class BulkApprovalClient {

    private static final List<Column> PREVIEW_COLUMNS = List.of(
            Column.fromPointer("cluster", "/cluster"),
            Column.fromPointer("revision", "/revision"),
            Column.fromPointer("warnings", "/warnings"),
            Column.fromPointer("outcome", "/outcome"),
            Column.fromPointer("reason", "/reason"),
            Column.fromPointer("digest", "/digest").wideOnly());

    private final CommandSession session;
    private final String comment;
    private final boolean dryRun;

    /** Why a plan stands out from its group, by cluster. */
    private final Map<String, String> outliers;

    BulkApprovalClient(CommandSession session, String comment, boolean dryRun, Map<String, String> outliers) {
        this.session = session;
        this.comment = comment;
        this.dryRun = dryRun;
        this.outliers = outliers;
    }

    /**
     * Reads the JSON output of an earlier dry run, and returns the plans that it would have approved. The plans that it
     * refused are left out, because the reviewer did not expect them to be approved.
     */
    static List<ReviewedPlan> readPreview(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            throw new IllegalStateException("There is no readable file " + file);
        }
        String advice = file + " is not a preview: write one with convoy approve --dry-run -o json";
        try {
            JsonNode results = Json.MAPPER.readTree(file.toFile());
            if (!results.isArray() || !results.valueStream().allMatch(result -> result.has("outcome"))) {
                throw new IllegalStateException(advice);
            }
            return results.valueStream()
                    .filter(result -> result.path("outcome").asText().equals(ApprovalOutcome.WOULD_APPROVE.name()))
                    .map(result -> new ReviewedPlan(
                            result.path("cluster").asText(),
                            result.path("digest").asText()))
                    .toList();
        } catch (JacksonException e) {
            throw new IllegalStateException(advice, e);
        }
    }

    /**
     * Sends the plans in batches and prints the results. Returns the exit code: 1 if a plan is refused, otherwise 0.
     */
    int approve(List<ReviewedPlan> plans) {
        ArrayNode responses = JsonNodeFactory.instance.arrayNode();
        Deque<ReviewedPlan> remaining = new ArrayDeque<>(plans);
        while (!remaining.isEmpty()) {
            List<ReviewedPlan> batch = Stream.generate(remaining::remove)
                    .limit(Math.min(remaining.size(), BulkApprovals.MAX_PLANS))
                    .toList();
            List<JsonNode> attempted = send(batch, remaining);
            if (attempted.isEmpty()) {
                throw new IllegalStateException("The server had no time for " + Plurals.format(remaining.size(), "plan")
                        + ": run the command again");
            }
            responses.addAll(attempted);
        }
        List<ApprovalResult> results = ApiResponses.readAll(responses, ApprovalResult.class);
        if (dryRun) {
            session.printList(responses, PREVIEW_COLUMNS);
        } else if (!session.isHumanReadable()) {
            ArrayNode approvals = JsonNodeFactory.instance.arrayNode();
            responses
                    .valueStream()
                    .map(response -> response.path("approval"))
                    .filter(JsonNode::isObject)
                    .forEach(approvals::add);
            printApprovals(approvals, plans.size());
        }
        session.printWarnings(describeOutliers(results));
        session.printMessages(List.of(summarize(results)));
        return count(results, ApprovalOutcome.REFUSED) == 0 ? 0 : 1;
    }

    /**
     * Prints the approvals in a machine-readable format: as an object if only one cluster was selected and approved,
     * and otherwise as a list.
     */
    private void printApprovals(ArrayNode approvals, int clusters) {
        if (clusters == 1 && approvals.size() == 1) {
            session.printResult(approvals.get(0), ApproveCommand.COLUMNS, List.of());
        } else {
            session.printList(approvals, ApproveCommand.COLUMNS);
        }
    }

    /**
     * Sends one batch and returns the server's results. Plans that the server did not reach before its timeout are
     * added to {@code remaining} instead.
     */
    private List<JsonNode> send(List<ReviewedPlan> batch, Deque<ReviewedPlan> remaining) {
        List<JsonNode> attempted = new ArrayList<>();
        JsonNode page = session.client()
                .post("/reviews/approvals?dryRun=" + dryRun, Map.of("plans", batch, "comment", comment));
        for (JsonNode response : page.path("items")) {
            ApprovalResult result = ApiResponses.read(response, ApprovalResult.class);
            if (result.outcome() == ApprovalOutcome.NOT_ATTEMPTED) {
                remaining.add(new ReviewedPlan(result.cluster(), result.digest()));
            } else {
                attempted.add(response);
                report(result);
            }
        }
        return attempted;
    }

    private void report(ApprovalResult result) {
        if (result.outcome() == ApprovalOutcome.APPROVED) {
            session.printMessages(List.of("Approved: " + result.cluster() + " revision "
                    + result.revision().orElseThrow() + ", " + result.digest()));
        } else if (result.outcome() == ApprovalOutcome.REFUSED && !dryRun) {
            session.err().println(result.cluster() + ": " + result.reason());
            session.err().flush();
        }
    }

    private List<String> describeOutliers(List<ApprovalResult> results) {
        return results.stream()
                .filter(result -> result.outcome() != ApprovalOutcome.REFUSED)
                .map(ApprovalResult::cluster)
                .filter(outliers::containsKey)
                .map(cluster -> "Outlier, included: " + cluster + " (" + outliers.get(cluster) + ")")
                .toList();
    }

    private String summarize(List<ApprovalResult> results) {
        long approved = count(results, dryRun ? ApprovalOutcome.WOULD_APPROVE : ApprovalOutcome.APPROVED);
        return (dryRun ? "Would approve " : "Approved ") + approved + " of " + Plurals.format(results.size(), "plan")
                + "; "
                + count(results, ApprovalOutcome.UNCHANGED) + " approved before, "
                + count(results, ApprovalOutcome.REFUSED) + " refused"
                + (dryRun ? ". Nothing was changed" : "");
    }

    private static long count(List<ApprovalResult> results, ApprovalOutcome outcome) {
        return results.stream().filter(result -> result.outcome() == outcome).count();
    }
}
