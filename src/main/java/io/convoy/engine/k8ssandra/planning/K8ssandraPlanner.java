package io.convoy.engine.k8ssandra.planning;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.common.base.SecretReference;
import io.convoy.engine.k8ssandra.client.KubernetesException;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.MergePatch;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.KubernetesStep;
import io.convoy.migration.plan.model.PlatformPhases;
import io.convoy.migration.plan.review.DatacenterPlanner;
import io.convoy.migration.plan.review.Planner;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Plans the migration of a Cassandra cluster into a new K8ssandraCluster, by inserting the Kubernetes steps into the
 * Cassandra datacenter plan.
 */
@Singleton
final class K8ssandraPlanner implements Planner {

    private static final YAMLMapper YAML = new YAMLMapper();

    private final KubernetesStateReader stateReader;
    private final DatacenterPlanner datacenterPlanner;

    K8ssandraPlanner(KubernetesStateReader stateReader, DatacenterPlanner datacenterPlanner) {
        this.stateReader = stateReader;
        this.datacenterPlanner = datacenterPlanner;
    }

    @Override
    public String strategy() {
        return KubernetesMigration.STRATEGY;
    }

    @Override
    public ChangePlan createPlan(String fleet, Cluster cluster) {
        return datacenterPlanner.createPlan(fleet, cluster, buildPhases(cluster, UnaryOperator.identity()));
    }

    @Override
    public List<Fact> readFacts(Cluster cluster) {
        return datacenterPlanner.readFacts(cluster, buildPhases(cluster, UnaryOperator.identity()));
    }

    @Override
    public List<Fact> readFactsFor(ChangePlan plan, Cluster cluster) {
        return datacenterPlanner.readFactsFor(
                plan,
                cluster,
                buildPhases(cluster, template -> PodSeeds.keepPlanned(dropIgnoredMetadata(template, plan), plan)));
    }

    /** Releases up to 0.3.0 ignored a template's metadata, and their plans must stay valid. They have no handover. */
    static Resource dropIgnoredMetadata(Resource template, ChangePlan plan) {
        if (plan.steps().stream().anyMatch(step -> step.apply() instanceof KubernetesStep.HandOverCluster)) {
            return template;
        }
        return new Resource(MergePatch.apply(template.tree(), Collections.singletonMap("metadata", null)));
    }

    @Override
    public Optional<List<String>> describeClients(Cluster cluster) {
        return datacenterPlanner.describeClients(cluster);
    }

    /**
     * Reads both Kubernetes clusters and builds the Kubernetes steps to insert. If they cannot be read, it builds the
     * steps from the inventory alone and adds a finding that blocks the plan.
     */
    private PlatformPhases buildPhases(Cluster cluster, UnaryOperator<Resource> adaptTemplate) {
        KubernetesSides.requireTargetAccess(cluster);
        try {
            return KubernetesPhases.of(stateReader.readMigration(cluster, adaptTemplate.apply(loadTemplate(cluster))));
        } catch (KubernetesException e) {
            return addUnreachableBlocker(
                    KubernetesPhases.of(new KubernetesMigration(cluster, Optional.empty(), Resource.EMPTY)), e);
        }
    }

    private static PlatformPhases addUnreachableBlocker(PlatformPhases phases, KubernetesException exception) {
        List<Finding> findings = new ArrayList<>(phases.findings());
        findings.add(new Finding(
                Finding.Severity.BLOCKER,
                "kubernetes",
                exception.getMessage() + ". This plan is a sketch: the K8ssandraCluster is unknown.",
                "Correct that, then plan again."));
        return new PlatformPhases(
                phases.strategy(),
                phases.summary(),
                findings,
                phases.facts(),
                phases.datacenters(),
                phases.prepareSteps(),
                phases.startSteps(),
                phases.needsRolesForJmx(),
                phases.detachSteps(),
                phases.beforeDecommissionSteps(),
                phases.retireSteps(),
                phases.aftercareSteps(),
                phases.rebuildPlanner());
    }

    /**
     * Loads the user's template, which is merged into the generated K8ssandraCluster; an empty resource if the
     * inventory names none.
     */
    static Resource loadTemplate(Cluster cluster) {
        return cluster.target()
                .flatMap(target -> target.access())
                .flatMap(Access::kubernetes)
                .flatMap(access -> access.template())
                .map(K8ssandraPlanner::readTemplateFile)
                .orElse(Resource.EMPTY);
    }

    private static Resource readTemplateFile(SecretReference file) {
        String text = file.findSecret(System::getenv)
                .orElseThrow(() -> new KubernetesException(
                        "The template " + file + " cannot be read: check that it exists, and that convoy.secrets in the"
                                + " server's configuration allows it",
                        true));
        try {
            return new Resource(YAML.readValue(text, new TypeReference<Map<String, Object>>() {}));
        } catch (IOException e) {
            throw new KubernetesException("The template " + file + " is not YAML", true);
        }
    }
}
