package io.convoy.migration.plan.document;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.StepId;
import io.convoy.common.base.Texts;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedEffect;
import io.convoy.migration.plan.model.PlannedStep;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Lists what a plan creates, changes and destroys, and when. */
final class PlanEffects {
    private static final int MAX_NAMES = 10;

    private record Occurrence(StepId step, PlannedEffect effect) {}

    private final ChangePlan plan;
    private final List<Occurrence> occurrences;

    PlanEffects(ChangePlan plan) {
        this.plan = plan;
        this.occurrences = plan.steps().stream()
                .flatMap(step -> StepEffects.of(step).stream().map(effect -> new Occurrence(step.id(), effect)))
                .toList();
    }

    /** Returns one line for each subject, in the order of the steps. */
    List<String> describe(PlannedEffect.Action action) {
        return occurrences.stream()
                .filter(occurrence -> occurrence.effect().action() == action)
                .collect(Collectors.groupingBy(
                        occurrence -> occurrence.effect().subject(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(alike -> describeSubject(alike)
                        + (action == PlannedEffect.Action.KEEP ? "." : " (" + describeTime(alike) + ")."))
                .toList();
    }

    private String describeSubject(List<Occurrence> alike) {
        PlannedEffect effect = alike.get(0).effect();
        List<String> names = alike.stream()
                .flatMap(occurrence -> occurrence.effect().names().stream())
                .distinct()
                .toList();
        String detail =
                effect.site().flatMap(this::describeMachines).orElseGet(() -> Texts.abbreviateList(names, MAX_NAMES));
        return effect.subject() + (detail.isEmpty() ? "" : ": " + detail);
    }

    private Optional<String> describeMachines(String datacenter) {
        return plan.overview().stream()
                .flatMap(overview -> overview.after().stream())
                .filter(site -> site.name().equals(datacenter))
                .findFirst()
                .map(site -> site.machines() + " in " + site.place());
    }

    private String describeTime(List<Occurrence> alike) {
        Occurrence first = alike.get(0);
        StepId last = alike.get(alike.size() - 1).step();
        String steps = first.step().equals(last)
                ? "step " + formatNumber(last)
                : "steps " + formatNumber(first.step()) + " to " + formatNumber(last);
        if (first.effect().action() != PlannedEffect.Action.DESTROY) {
            return steps;
        }
        return first.effect()
                .keptFor()
                .map(kept -> "in aftercare, at least " + DurationText.format(kept) + " after " + steps)
                .orElseGet(() -> steps
                        + plan.pointOfNoReturn()
                                .map(point -> (isBefore(first.step(), point) ? ", before" : ", after")
                                        + " the point of no return")
                                .orElse(""));
    }

    private boolean isBefore(StepId step, StepId other) {
        return plan.steps().stream()
                .map(PlannedStep::id)
                .takeWhile(id -> !id.equals(other))
                .anyMatch(step::equals);
    }

    private static String formatNumber(StepId step) {
        return step.value().replaceFirst("^(\\d+)-.*", "$1");
    }
}
