package io.convoy.migration.provision.adapters;

import io.convoy.common.base.Plurals;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.review.PlanCheck;
import io.convoy.migration.provision.AddressConflicts;
import io.convoy.migration.provision.ProvisionSettings;
import io.convoy.migration.provision.Provisioner;
import io.convoy.migration.provision.ProvisionerSelector;
import io.smallrye.common.annotation.Identifier;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/** Selects each cluster's provisioner, and adds a blocking finding to a plan if that provisioner cannot work. */
@Singleton
class ProvisionerCatalog implements PlanCheck {

    private static final String MANUAL = "manual";

    private final ProvisionSettings settings;
    private final Instance<Provisioner> builtIn;
    private final ConfiguredPrograms programs;

    ProvisionerCatalog(ProvisionSettings settings, @Any Instance<Provisioner> builtIn, Config config) {
        this.settings = settings;
        this.builtIn = builtIn;
        this.programs = new ConfiguredPrograms(config, System.getenv());
    }

    @Produces
    @Singleton
    ProvisionerSelector provisioners(AddressConflicts conflicts) {
        return ProvisionerSelector.selectedBy(cluster ->
                new AddressCheckingProvisioner(requireProvisioner(provisionerNameOf(cluster)), cluster, conflicts));
    }

    @Override
    public List<Finding> checkPlan(Cluster cluster, ChangePlan plan) {
        List<PlannedNode> nodes = plan.steps().stream()
                .map(PlannedStep::apply)
                .flatMap(step -> step instanceof ProvisionNodes provision ? provision.nodes().stream() : Stream.empty())
                .toList();
        if (nodes.isEmpty() && !cluster.movesFromMachinesToKubernetes()) {
            return List.of();
        }
        String name = provisionerNameOf(cluster);
        try {
            requireProvisioner(name);
        } catch (IllegalStateException e) {
            return List.of(new Finding(
                    Finding.Severity.BLOCKER,
                    "provisioner",
                    e.getMessage() + ".",
                    "Restart the server with it, or name another one in target.provisioner."));
        }
        long nodesWithoutAddress =
                nodes.stream().filter(node -> node.address().isEmpty()).count();
        return name.equals(MANUAL) && nodesWithoutAddress > 0
                ? List.of(new Finding(
                        Finding.Severity.BLOCKER,
                        "provisioner",
                        "The inventory has no address for " + Plurals.format(nodesWithoutAddress, "new node")
                                + ", so the manual provisioner cannot see them start.",
                        "List the target's nodes with their addresses, or name a program in target.provisioner."))
                : List.of();
    }

    private String provisionerNameOf(Cluster cluster) {
        return Provisioning.of(cluster).provisioner().orElseGet(settings::adapter);
    }

    private Provisioner requireProvisioner(String name) {
        if (name.equals(MANUAL)) {
            return new ManualProvisioner(settings.connectTimeout());
        }
        // A built-in provisioner, such as the one for local test clusters, starts processes on the Convoy server's
        // machine. It is therefore used only if convoy.provision.adapter names it, not merely because an inventory
        // does.
        Instance<Provisioner> candidate = builtIn.select(Identifier.Literal.of(name));
        return name.equals(settings.adapter()) && candidate.isResolvable()
                ? candidate.get()
                : programs.requireProgram(name);
    }
}
