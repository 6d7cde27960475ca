package io.convoy.migration.evidence;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.Plurals;
import io.convoy.migration.execution.notes.Incident;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.RecordedWarning;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the evidence's tables of what went wrong during a run. A run without trouble has none. */
final class TroubleTables {

    private TroubleTables() {}

    static List<Measurement> listIn(RunNotes notes) {
        List<Measurement> tables = new ArrayList<>();
        List<Incident> incidents = Incident.listIn(notes);
        if (!incidents.isEmpty()) {
            tables.add(
                    new Measurement(
                            "Outages, network faults and failed comparisons",
                            incidents.get(0).from(),
                            "Recorded by the steps and by the periodic check of the network. The times are those of Convoy's observations.",
                            List.of("first seen", "seen to end", "what happened"),
                            incidents.stream()
                                    .map(incident -> List.of(
                                            DurationText.formatInstant(incident.from()),
                                            incident.until()
                                                    .map(DurationText::formatInstant)
                                                    .orElse("not observed"),
                                            incident.description()))
                                    .toList(),
                            List.of(
                                    "Short faults, and errors that only the clients saw. Requests to the named nodes may have failed during each fault.")));
        }
        List<RecordedWarning> warnings = RecordedWarning.listIn(notes);
        if (!warnings.isEmpty()) {
            tables.add(new Measurement(
                    "Warnings about clients and data",
                    warnings.get(0).at(),
                    "The first warning of each kind that Convoy showed during the run.",
                    List.of("first shown", "code", "warning"),
                    warnings.stream()
                            .map(warning ->
                                    List.of(DurationText.formatInstant(warning.at()), warning.code(), warning.text()))
                            .toList(),
                    List.of("Whether the harm occurred.")));
        }
        List<LostNode> lost = LostNode.listIn(notes);
        if (!lost.isEmpty()) {
            tables.add(new Measurement(
                    "Machines that were lost, not wiped",
                    lost.get(0).at(),
                    "Stated by an operator. Convoy saw only that their ports were not open.",
                    List.of("node", "addresses", "stated by", "reason"),
                    lost.stream()
                            .map(node ->
                                    List.of(node.name(), String.join(", ", node.addresses()), node.by(), node.reason()))
                            .toList(),
                    List.of("Whether their disks still hold data.")));
        }
        return tables;
    }

    /** Returns the claim of a deleting step that has left lost machines out, in place of the planned one. */
    static Optional<String> findWeakerClaim(Step step, RunNotes notes) {
        long lost = step instanceof GeneralStep.RetireNodes retire
                ? retire.nodes().stream()
                        .filter(node -> LostNode.isLost(notes, node))
                        .count()
                : 0;
        return lost == 0
                ? Optional.empty()
                : Optional.of(Plurals.format(lost, "node was", "nodes were") + " lost and not wiped. Any others are "
                        + (((GeneralStep.RetireNodes) step).keepData().isPresent() ? "stopped" : "deleted")
                        + ", with their data.");
    }
}
