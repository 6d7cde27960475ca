package io.convoy.migration.plan.compare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.migration.plan.compare.PlanChange.Section;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.ChangePlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * All differences between two revisions of a plan. The plans are compared as JSON trees, so a property that is added to the plan
 * format is compared automatically.
 *
 * @param changes most important first
 */
public record PlanComparison(List<PlanChange> changes) {

    public PlanComparison {

        changes = changes.stream()
                .sorted(Comparator.comparing(PlanChange::section))
                .toList();
    }

    /** Compares two revisions of one cluster's plan. */
    public static PlanComparison betweenRevisions(ChangePlan earlier, ChangePlan later) {
        return new PlanComparison(listChanges(PlanSerializer.toTree(earlier), PlanSerializer.toTree(later)));
    }

    private static List<PlanChange> listChanges(JsonNode before, JsonNode after) {
        List<PlanChange> changes =
                new ArrayList<>(compareFindings(listOf(before, "findings"), listOf(after, "findings")));
        changes.addAll(new StepComparer(listOf(before, "steps"), listOf(after, "steps")).listChanges());
        ValueChange.between(otherFieldsOf(before), otherFieldsOf(after))
                .forEach(change -> changes.add(describeField(change)));
        return changes;
    }

    private static List<JsonNode> listOf(JsonNode plan, String field) {
        return plan.path(field).valueStream().toList();
    }

    private static JsonNode otherFieldsOf(JsonNode plan) {
        return JsonNodeFactory.instance
                .objectNode()
                .<ObjectNode>setAll((ObjectNode) plan)
                .without(List.of("findings", "steps"));
    }

    private static PlanChange describeField(ValueChange change) {
        return switch (String.join("/", change.path())) {
            case "facts" -> new PlanChange(Section.FACTS, "Facts", change.text());
            case "summary" -> new PlanChange(Section.WORDING, "Summary", change.text());
            case "overview/before" -> new PlanChange(Section.TOPOLOGY, "Datacenters before", change.text());
            case "overview/after" -> new PlanChange(Section.TOPOLOGY, "Datacenters after", change.text());
            case "overview/data" -> new PlanChange(Section.TOPOLOGY, "Data", change.text());
            case "strategy" -> new PlanChange(Section.ACTIONS, "Strategy", change.text());
            default -> new PlanChange(Section.TOPOLOGY, "Plan", change.withPath(0));
        };
    }

    private static List<PlanChange> compareFindings(List<JsonNode> before, List<JsonNode> after) {
        List<JsonNode> removed = new ArrayList<>(before);
        List<PlanChange> changes = new ArrayList<>();
        for (JsonNode finding : after) {
            if (!removed.remove(finding)) {
                changes.add(describeFinding(finding, "added"));
            }
        }
        removed.forEach(finding -> changes.add(describeFinding(finding, "removed")));
        return changes.isEmpty() && !before.equals(after)
                ? List.of(new PlanChange(
                        Section.WORDING,
                        "Findings",
                        "the order is "
                                + after.stream()
                                        .map(finding -> ValueText.format(finding.path("subject")))
                                        .collect(Collectors.joining(", "))))
                : changes;
    }

    private static PlanChange describeFinding(JsonNode finding, String verb) {
        String severity = finding.path("severity").asText();
        return new PlanChange(
                Section.FINDINGS,
                severity.charAt(0) + severity.substring(1).toLowerCase(Locale.ROOT) + " " + verb,
                finding.path("subject").asText() + ": "
                        + finding.path("message").asText() + " "
                        + finding.path("remedy").asText());
    }
}
