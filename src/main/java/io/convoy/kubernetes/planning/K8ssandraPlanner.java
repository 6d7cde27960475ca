package io.convoy.kubernetes.planning;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.base.SecretReference;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.kubernetes.client.KubernetesTrouble;
import io.convoy.kubernetes.client.Sides;
import io.convoy.kubernetes.model.Resource;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Fact;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.PlatformPhases;
import io.convoy.plan.review.DatacenterPlanner;
import io.convoy.plan.review.Planner;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Plans the migration of a K8ssandra cluster to another Kubernetes cluster, by inserting the Kubernetes steps into the
 * Cassandra datacenter plan.
 */
@Singleton
final class K8ssandraPlanner implements Planner {

    private static final YAMLMapper YAML = new YAMLMapper();

    private final KubernetesSurvey survey;
    private final DatacenterPlanner datacenters;

    K8ssandraPlanner(KubernetesSurvey survey, DatacenterPlanner datacenters) {
        this.survey = survey;
        this.datacenters = datacenters;
    }

    @Override
    public String strategy() {
        return KubernetesMove.STRATEGY;
    }

    @Override
    public ChangePlan createPlan(String fleet, Cluster cluster) {
        return datacenters.createPlan(fleet, cluster, look(cluster));
    }

    @Override
    public List<Fact> readFacts(Cluster cluster) {
        return datacenters.readFacts(cluster, look(cluster));
    }

    @Override
    public Optional<List<String>> describeClients(Cluster cluster) {
        return datacenters.describeClients(cluster);
    }

    private PlatformPhases look(Cluster cluster) {
        Sides.require(cluster);
        try {
            return KubernetesPhases.of(
                    new KubernetesMove(cluster, Optional.of(survey.look(cluster)), template(cluster)));
        } catch (KubernetesTrouble e) {
            return unseen(KubernetesPhases.of(new KubernetesMove(cluster, Optional.empty(), Resource.EMPTY)), e);
        }
    }

    private static PlatformPhases unseen(PlatformPhases sketch, KubernetesTrouble trouble) {
        List<Finding> findings = new ArrayList<>(sketch.findings());
        findings.add(new Finding(
                Finding.Severity.BLOCKER,
                "kubernetes",
                trouble.getMessage() + ". This plan is a sketch: the K8ssandraCluster is unknown.",
                "Correct that, then plan again."));
        return new PlatformPhases(
                sketch.strategy(),
                sketch.summary(),
                findings,
                sketch.facts(),
                sketch.datacenters(),
                sketch.prepareSteps(),
                sketch.startSteps(),
                sketch.detachSteps(),
                sketch.retireSteps(),
                sketch.aftercareSteps(),
                sketch.rebuildPlanner());
    }

    /**
     * Loads the user's template, which is merged into the generated K8ssandraCluster; an empty resource if the
     * inventory names none.
     */
    static Resource template(Cluster cluster) {
        return cluster.target()
                .flatMap(target -> target.access())
                .flatMap(Access::kubernetes)
                .flatMap(place -> place.template())
                .map(K8ssandraPlanner::read)
                .orElse(Resource.EMPTY);
    }

    private static Resource read(SecretReference file) {
        String text = file.findSecret(System::getenv)
                .orElseThrow(() -> new KubernetesTrouble(
                        "The template " + file + " cannot be read: check that it exists, and that convoy.secrets in the"
                                + " server's configuration allows it",
                        true));
        try {
            return new Resource(YAML.readValue(text, new TypeReference<Map<String, Object>>() {}));
        } catch (IOException e) {
            throw new KubernetesTrouble("The template " + file + " is not YAML", true);
        }
    }
}
