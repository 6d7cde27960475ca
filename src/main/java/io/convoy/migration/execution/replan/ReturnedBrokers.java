package io.convoy.migration.execution.replan;

import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep;
import java.util.List;
import java.util.stream.Stream;

/** Finds the replaced brokers that an amendment takes back. A plan lists a replaced broker without an address. */
public final class ReturnedBrokers {

    private ReturnedBrokers() {}

    public static List<Integer> listIds(ChangePlan base, ChangePlan amended) {
        List<Integer> remaining = listIdsWithoutAddress(amended);
        return listIdsWithoutAddress(base).stream()
                .filter(id -> !remaining.contains(id))
                .toList();
    }

    private static List<Integer> listIdsWithoutAddress(ChangePlan plan) {
        return plan.steps().stream()
                .flatMap(step -> Stream.concat(Stream.of(step.apply()), step.undo().step().stream()))
                .flatMap(step ->
                        step instanceof GeneralStep.RetireNodes retire ? retire.nodes().stream() : Stream.empty())
                .filter(node -> node.address().isEmpty())
                .flatMap(node -> node.number().stream())
                .toList();
    }
}
