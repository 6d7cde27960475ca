package io.convoy.migration.plan.document;

import io.convoy.migration.plan.model.KubernetesStep.ClearCluster;
import io.convoy.migration.plan.model.KubernetesStep.KeepVolumes;
import io.convoy.migration.plan.model.KubernetesStep.Operator;
import io.convoy.migration.plan.model.KubernetesStep.Place;
import io.convoy.migration.plan.model.KubernetesStep.ResourceCopy;
import io.convoy.migration.plan.model.KubernetesStep.RetireCluster;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats the kubectl commands with which an operator could perform a Kubernetes step by hand, for steps that act in
 * several contexts or namespaces. {@code $OLD} and {@code $NEW} stand for the kubectl options that select the source
 * and the target Kubernetes cluster.
 */
final class KubectlCommands {

    static final String ONLY_UNSHARED = ", but only copies with no used-by.convoy.io label of another cluster";

    private static final String OLD = "$OLD";
    private static final String NEW = "$NEW";

    private KubectlCommands() {}

    static String annotateDatacenters(KeepVolumes step) {
        String annotation = " cassandra.datastax.com/delete-pvc" + (step.kept() ? "=false --overwrite" : "-");
        return step.locations()
                .map(locations -> join(locations.stream()
                        .map(location -> kubectl(OLD, location.place()) + " annotate cassandradatacenter "
                                + location.name() + annotation)))
                .orElseGet(() -> "kubectl $OLD annotate cassandradatacenters " + String.join(" ", step.datacenters())
                        + annotation);
    }

    static String pauseOperators(List<Operator> operators, boolean paused) {
        return join(operators.stream()
                .map(operator -> kubectl(OLD, operator.place())
                        + (operator.keepsRunning()
                                ? " set env deployment/" + operator.deployment() + " K8SSANDRA_CONTROL_PLANE=" + !paused
                                : " scale deployment " + operator.deployment() + " --replicas "
                                        + (paused ? "0" : "N"))));
    }

    static String copyResources(List<ResourceCopy> copies) {
        return join(copies.stream()
                .map(copy -> kubectl(OLD, copy.from()) + " get " + nameOf(copy) + " -o yaml, and "
                        + kubectl(NEW, copy.to()) + " create it with only its name as metadata"));
    }

    static String deleteCopies(List<ResourceCopy> copies) {
        return join(copies.stream().map(copy -> kubectl(NEW, copy.to()) + " delete " + nameOf(copy))) + ONLY_UNSHARED;
    }

    static String retireCluster(RetireCluster step) {
        return join(Stream.concat(
                Stream.of("kubectl $OLD delete k8ssandracluster " + step.name() + " --wait=false --ignore-not-found"),
                step.locations().orElse(List.of()).stream()
                        .map(location -> kubectl(OLD, location.place()) + " delete cassandradatacenter "
                                + location.name() + " --wait=false")));
    }

    static String clearCluster(ClearCluster step) {
        Stream<String> deletions = step.locations()
                .map(locations -> locations.stream()
                        .filter(location -> step.datacenters().contains(location.name()))
                        .map(location -> kubectl(OLD, location.place())
                                + deleteClaims(location.clusterLabel(), location.datacenterLabels())))
                .orElseGet(() -> step.datacenters().stream()
                        .map(datacenter -> "kubectl $OLD" + deleteClaims(step.name(), List.of(datacenter))));
        Stream<String> waits = step.locations()
                .map(locations -> locations.stream()
                        .map(location -> kubectl(OLD, location.place()) + " wait --for=delete cassandradatacenter/"
                                + location.name()))
                .orElseGet(() -> Stream.of("kubectl $OLD wait --for=delete k8ssandracluster/" + step.name()));
        return (step.keepData().isPresent() ? waits : Stream.concat(waits, deletions))
                .collect(Collectors.joining(" && "));
    }

    private static String deleteClaims(String clusterLabel, List<String> datacenterLabels) {
        return " delete pvc -l 'cassandra.datastax.com/cluster=" + clusterLabel
                + ",cassandra.datastax.com/datacenter in (" + String.join(",", datacenterLabels) + ")'";
    }

    private static String nameOf(ResourceCopy copy) {
        return copy.kind().toLowerCase(Locale.ROOT) + " " + copy.name();
    }

    /**
     * Returns the start of a kubectl command for the given context and namespace. These options follow {@code side}
     * ({@code $OLD} or {@code $NEW}), so they override the ones that it contains.
     */
    private static String kubectl(String side, Place place) {
        return "kubectl " + side
                + place.context().map(context -> " --context " + quote(context)).orElse("") + " --namespace "
                + place.namespace();
    }

    private static String quote(String word) {
        return word.matches("[\\w@:./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    private static String join(Stream<String> commands) {
        return commands.collect(Collectors.joining("; "));
    }
}
