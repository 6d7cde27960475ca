package io.convoy.engine.kafka.twoclusters;

import static org.awaitility.Awaitility.await;

import io.convoy.inventory.model.Cluster;
import io.convoy.lab.nodes.LabProvisioner;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds a plan's steps by name (the id without its number), and creates or deletes their nodes in the lab. */
public record LabSteps(ChangePlan plan, Cluster cluster) {

    public <S extends Step> S findStep(String stepName, Class<S> type) {
        return type.cast(findPlannedStep(stepName).apply());
    }

    public <S extends Step> S findUndoStep(String stepName, Class<S> type) {
        return type.cast(findPlannedStep(stepName).undo().step().orElseThrow());
    }

    private PlannedStep findPlannedStep(String stepName) {
        return plan.steps().stream()
                .filter(step -> step.id().word().equals(stepName))
                .findFirst()
                .orElseThrow();
    }

    /** Executes a {@link ProvisionNodes} step. All its nodes start at once. */
    public void provisionNodes(String stepName) {
        ProvisionNodes step = findStep(stepName, ProvisionNodes.class);
        LabProvisioner provisioner = TestLab.provisioner();
        List<NodeOrder> orders = step.nodes().stream()
                .map(node -> NodeOrder.of(cluster, step, node))
                .toList();
        orders.forEach(provisioner::provide);
        orders.forEach(order -> await().atMost(Duration.ofMinutes(3))
                .until(() -> provisioner.provide(order), ProvisionState.Present.class::isInstance));
    }

    /** Provisions one node of a step with extra settings, and waits until the node is in the expected state. */
    public ProvisionState provisionUntil(
            Class<? extends ProvisionState> expectedState,
            ProvisionNodes step,
            PlannedNode node,
            Map<String, String> extraSettings) {
        NodeOrder order = NodeOrder.of(cluster, addSettings(extraSettings, step), node);
        LabProvisioner provisioner = TestLab.provisioner();
        return await().atMost(Duration.ofMinutes(3)).until(() -> provisioner.provide(order), expectedState::isInstance);
    }

    private static ProvisionNodes addSettings(Map<String, String> extraSettings, ProvisionNodes step) {
        Map<String, String> settings = new HashMap<>(step.settings());
        settings.putAll(extraSettings);
        return new ProvisionNodes(
                step.datacenter(), step.software(), step.version(), step.nodes(), settings, step.nodeSettings());
    }

    public void deleteNode(ProvisionNodes step, PlannedNode node) {
        deleteNode(NodeOrder.of(cluster, step, node));
    }

    private static void deleteNode(NodeOrder order) {
        LabProvisioner provisioner = TestLab.provisioner();
        await().atMost(Duration.ofMinutes(3))
                .until(() -> provisioner.retireUnchecked(order), ProvisionState.Absent.class::isInstance);
    }

    /** Executes a {@link RetireNodes} step. */
    public void retireNodes(String stepName) {
        RetireNodes step = findStep(stepName, RetireNodes.class);
        step.nodes().forEach(node -> deleteNode(NodeOrder.of(cluster, step, node)));
    }
}
