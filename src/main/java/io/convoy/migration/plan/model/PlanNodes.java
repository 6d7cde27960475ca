package io.convoy.migration.plan.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The nodes of one software that a plan names, by datacenter. It does not name the new pods of a Kubernetes operator.
 *
 * @param controllers the names of the nodes that are only KRaft controllers
 */
public record PlanNodes(
        Map<String, List<PlannedNode>> added, Map<String, List<PlannedNode>> retired, Set<String> controllers) {

    static PlanNodes of(List<PlannedStep> steps, String software) {
        PlanNodes nodes = new PlanNodes(new TreeMap<>(), new TreeMap<>(), new TreeSet<>());
        for (PlannedStep step : steps) {
            StepTraits traits = step.apply().traits();
            traits.stream(StepTrait.AddsNodes.class)
                    .filter(order ->
                            order.software().equals(software) && !order.nodes().isEmpty())
                    .forEach(order -> nodes.addTo(
                            nodes.added, order.datacenter(), listAmendedNodes(step, order), order.areControllers()));
            traits.stream(StepTrait.RetiresNodes.class)
                    .filter(order -> order.software().equals(software))
                    .forEach(order -> nodes.addTo(
                            nodes.retired,
                            order.datacenter(),
                            order.nodes(),
                            StepRole.RETIRES_CONTROLLERS.matches(step)));
        }
        return nodes;
    }

    /** Unlike the finished step, its undo follows the amendments. */
    private static List<PlannedNode> listAmendedNodes(PlannedStep step, StepTrait.AddsNodes order) {
        return step.undo()
                .step()
                .flatMap(undo -> undo.traits().find(StepTrait.RetiresNodes.class))
                .map(undo -> undo.nodes().stream()
                        .filter(node -> node.address().isPresent()
                                || node.number().isEmpty()
                                || order.nodes().contains(node))
                        .toList())
                .orElse(order.nodes());
    }

    private void addTo(
            Map<String, List<PlannedNode>> side, String datacenter, List<PlannedNode> nodes, boolean areControllers) {
        side.computeIfAbsent(datacenter, name -> new ArrayList<>()).addAll(nodes);
        if (areControllers) {
            nodes.forEach(node -> controllers.add(node.name()));
        }
    }
}
