package io.convoy.migration.plan.compare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.migration.plan.compare.PlanChange.Section;
import io.convoy.migration.plan.compare.StepAlignment.StepKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Describes how the steps of two plans differ. An added step is described by how it differs from a similar one. */
final class StepComparer {

    private final List<JsonNode> before;
    private final List<JsonNode> after;
    private final List<String> labelsBefore;
    private final List<StepKey> keysBefore;
    private final List<StepKey> keysAfter;
    private final int[] partners;
    private final List<PlanChange> changes = new ArrayList<>();

    StepComparer(List<JsonNode> before, List<JsonNode> after) {
        this.before = before;
        this.after = after;
        labelsBefore = before.stream().map(StepComparer::labelOf).toList();
        keysBefore = before.stream().map(StepKey::of).toList();
        keysAfter = after.stream().map(StepKey::of).toList();
        partners = StepAlignment.align(keysBefore, keysAfter);
    }

    private static String labelOf(JsonNode step) {
        return step.path("id").asText() + " " + step.path("title").asText();
    }

    List<PlanChange> listChanges() {
        Set<Integer> removed = IntStream.range(0, before.size()).boxed().collect(Collectors.toCollection(TreeSet::new));
        IntStream.of(partners).forEach(removed::remove);
        // Steps are numbered by position, so a changed number is reported only if no step was added or removed.
        boolean comparesNumbers = removed.isEmpty() && before.size() == after.size();
        for (int index = 0; index < after.size(); index++) {
            int partner = partners[index];
            if (partner == StepAlignment.UNPAIRED) {
                addUnpairedStep(index, removed);
            } else {
                addFields(labelsBefore.get(partner), "", before.get(partner), after.get(index), comparesNumbers);
            }
        }
        removed.forEach(index -> changes.add(new PlanChange(Section.STEPS, "Removed", labelsBefore.get(index))));
        return changes;
    }

    private void addUnpairedStep(int index, Set<Integer> removed) {
        JsonNode step = after.get(index);
        StepKey key = keysAfter.get(index);
        String text = key.name() + " “" + step.path("title").asText() + "”, "
                + (index == 0
                        ? "as the first step"
                        : "after " + keysAfter.get(index - 1).name());
        Optional<Integer> model = IntStream.range(0, before.size())
                .boxed()
                .filter(candidate -> keysBefore.get(candidate).similarityTo(key) > 0)
                .max(Comparator.comparingInt(
                        candidate -> keysBefore.get(candidate).similarityTo(key)));
        if (model.isEmpty()) {
            changes.add(new PlanChange(Section.STEPS, "Added", text));
            addNewKindOfStep(step);
            return;
        }
        String label = labelsBefore.get(model.get());
        boolean hasMoved = keysBefore.get(model.get()).equals(key) && removed.remove(model.get());
        changes.add(new PlanChange(Section.STEPS, hasMoved ? "Moved" : "Added", text));
        addFields(
                hasMoved ? label : label + ": added steps like it",
                hasMoved ? "" : key.name() + ": ",
                hasMoved ? before.get(model.get()) : withNamesOf(step, before.get(model.get())),
                step,
                false);
    }

    /**
     * Returns a copy of {@code model} with the id and title of the added {@code step}. The "Added" entry already shows
     * both, so they must not be reported as differences too.
     */
    private static JsonNode withNamesOf(JsonNode step, JsonNode model) {
        return model.<ObjectNode>deepCopy()
                .put("id", step.path("id").asText())
                .put("title", step.path("title").asText());
    }

    private void addNewKindOfStep(JsonNode step) {
        step.properties().stream()
                .filter(field -> !Set.of("id", "title").contains(field.getKey()))
                .forEach(field -> changes.add(describeField(
                        labelOf(step),
                        "",
                        new ValueChange(List.of(field.getKey()), ValueText.format(field.getValue())))));
    }

    private void addFields(String subject, String prefix, JsonNode oldStep, JsonNode newStep, boolean comparesNumbers) {
        boolean hasSameName =
                StepKey.of(oldStep).name().equals(StepKey.of(newStep).name());
        List<PlanChange> ofStep = new ArrayList<>();
        for (ValueChange change : ValueChange.between(oldStep, newStep)) {
            if (!comparesNumbers && hasSameName && change.path().equals(List.of("id"))) {
                continue;
            }
            int twin = findTwinInApply(change)
                    .map(apply -> ofStep.indexOf(describeField(subject, prefix, apply)))
                    .orElse(-1);
            if (twin < 0) {
                ofStep.add(describeField(subject, prefix, change));
            } else {
                ofStep.set(
                        twin,
                        new PlanChange(
                                Section.ACTIONS, subject, ofStep.get(twin).text() + " (in the undo too)"));
            }
        }
        changes.addAll(ofStep);
    }

    /**
     * If the change is inside an undo step, returns the same change with the path that it would have in the forward
     * ({@code apply}) step. The caller uses it to report a change to both steps only once.
     */
    private static Optional<ValueChange> findTwinInApply(ValueChange change) {
        List<String> path = change.path();
        return path.size() > 2 && path.get(0).equals("undo")
                ? Optional.of(new ValueChange(
                        Stream.concat(Stream.of("apply"), path.stream().skip(2)).toList(), change.text()))
                : Optional.empty();
    }

    private static PlanChange describeField(String subject, String prefix, ValueChange change) {
        List<String> path = change.path();
        String field = path.equals(List.of("undo", "why")) ? "undo note" : path.get(0);
        Section section =
                switch (field) {
                    case "expected", "limit" -> Section.DURATIONS;
                    case "id", "title", "why", "undo note" -> Section.WORDING;
                    default -> Section.ACTIONS;
                };
        String text =
                switch (field) {
                    case "apply" -> change.withPath(1);
                    case "undo" -> "undo: " + change.withPath(Math.min(2, path.size()));
                    case "expected" -> "expected to take " + change.text();
                    case "limit" -> "needs attention after " + change.text();
                    case "why" -> "reason: " + change.text();
                    case "undo note" -> "undo note: " + change.text();
                    default -> change.withPath(0);
                };
        return new PlanChange(section, subject, prefix + text);
    }
}
