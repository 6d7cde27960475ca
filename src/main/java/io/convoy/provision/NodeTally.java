package io.convoy.provision;

import io.convoy.execution.run.OperatorRequest;
import io.convoy.execution.run.OperatorRequest.Need;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.plan.model.PlannedNode;
import io.convoy.provision.ProvisionState.ActionRequired;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the provisioning states of one step's nodes and turns them into the step's outcome. */
final class NodeTally {

    private final Map<PlannedNode, ProvisionState> states = new LinkedHashMap<>();

    void add(PlannedNode node, ProvisionState state) {
        states.put(node, state);
    }

    /**
     * Returns done if every node is in the desired state, a retry if any node has failed, and otherwise a waiting
     * outcome.
     */
    Outcome outcome(Class<? extends ProvisionState> wanted, String verb, Duration askAgain) {
        String failures = failures();
        if (!failures.isEmpty()) {
            return Outcome.retry(failures);
        }
        long there = states.values().stream().filter(wanted::isInstance).count();
        String tally = there + " of " + states.size() + " nodes " + verb;
        if (there == states.size()) {
            return new Outcome.Done(Stream.concat(Stream.of(tally + ": " + names()), diagnostics())
                    .toList());
        }
        Progress progress = Progress.of(tally, (double) there / states.size(), parts(wanted));
        List<ActionRequired> actions = states.values().stream()
                .filter(ActionRequired.class::isInstance)
                .map(ActionRequired.class::cast)
                .toList();
        if (actions.isEmpty()) {
            return new Outcome.Waiting(progress, askAgain);
        }
        Need need = actions.stream().anyMatch(ActionRequired::confirmable) ? Need.CONFIRMATION : Need.ACTION;
        List<String> instructions =
                actions.stream().map(ActionRequired::instruction).toList();
        return new Outcome.NeedsOperator(progress, new OperatorRequest(need, instructions), askAgain);
    }

    private String failures() {
        return states.entrySet().stream()
                .flatMap(entry -> entry.getValue() instanceof ProvisionState.Failed failed
                        ? Stream.of(entry.getKey().name() + ": " + failed.reason())
                        : Stream.empty())
                .collect(Collectors.joining("\n"));
    }

    private Stream<String> diagnostics() {
        return states.entrySet().stream()
                .filter(entry -> !entry.getValue().diagnostics().isEmpty())
                .map(entry -> "Standard error of the provisioner for "
                        + entry.getKey().name() + ":\n" + entry.getValue().diagnostics());
    }

    private String names() {
        return states.keySet().stream().map(PlannedNode::name).collect(Collectors.joining(", "));
    }

    private List<Progress.Part> parts(Class<? extends ProvisionState> wanted) {
        List<Progress.Part> parts = new ArrayList<>();
        states.forEach((node, state) -> parts.add(new Progress.Part(
                node.name(),
                describe(state),
                wanted.isInstance(state) ? OptionalDouble.of(1) : OptionalDouble.empty())));
        return parts;
    }

    private static String describe(ProvisionState state) {
        if (state instanceof ActionRequired) {
            return "waits for the operator";
        }
        String words = state instanceof ProvisionState.Underway underway
                        && !underway.detail().isEmpty()
                ? underway.detail()
                : state.getClass().getSimpleName().toLowerCase(Locale.ROOT);
        return state.diagnostics().isEmpty() ? words : words + " (standard error: " + state.diagnostics() + ")";
    }
}
