package io.convoy.engine.k8ssandra.clusters;

import io.convoy.common.base.Texts;
import io.convoy.engine.k8ssandra.client.KubernetesApi;
import io.convoy.engine.k8ssandra.client.RbacPermission;
import io.convoy.engine.k8ssandra.model.CassandraDatacenter;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.inventory.model.OperatorNames;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds Kubernetes' own reason why a datacenter's pods are not created, scheduled or started. */
record PodStartDiagnosis(KubernetesApi api, K8ssandraDatacenter datacenter, List<Resource> pods) {

    private static final Set<String> ORDINARY_WAITS = Set.of("ContainerCreating", "PodInitializing");
    private static final int MAX_REASON_LENGTH = 700;

    /** Returns at most one reason from the pods' status and one from the events, because most pods share theirs. */
    List<String> listReasons(CassandraDatacenter resource) {
        Optional<String> status = pods.stream()
                .flatMap(pod -> listStatusProblems(pod).map(problem -> describe("Pod " + pod.name(), problem)))
                .findFirst();
        Optional<String> event = needsEvents() ? findEvent(createdAt(resource.resource())) : Optional.empty();
        return Stream.concat(status.stream(), event.stream()).toList();
    }

    Optional<String> describeBlindSpot() {
        RbacPermission permission = new RbacPermission("list", ResourceKind.EVENT, datacenter.namespace());
        return needsEvents() && !api.isAllowed(permission)
                ? Optional.of(
                        "Convoy may not " + permission + ", so check 'kubectl get events' for refused pods and volumes")
                : Optional.empty();
    }

    private boolean needsEvents() {
        return pods.size() < datacenter.size() || pods.stream().anyMatch(PodStartDiagnosis::isPending);
    }

    private static boolean isPending(Resource pod) {
        return pod.textAt("status", "phase").equals(Optional.of("Pending"));
    }

    private static Stream<Resource> listStatusProblems(Resource pod) {
        return Stream.concat(
                pod.findCondition("PodScheduled").filter(condition -> !pod.isConditionTrue("PodScheduled")).stream(),
                Stream.of("initContainerStatuses", "containerStatuses")
                        .flatMap(key -> pod.listAt("status", key).stream())
                        .map(container -> container.childAt("state", "waiting"))
                        .filter(waiting -> waiting.textAt("reason")
                                .filter(reason -> !ORDINARY_WAITS.contains(reason))
                                .isPresent()));
    }

    /** Events outlive their objects, so those of an earlier attempt are skipped. A warning outranks a newer ordinary event. */
    private Optional<String> findEvent(Instant since) {
        return api.listIfPossible(ResourceKind.EVENT, datacenter.namespace(), Map.of()).stream()
                .filter(event -> !lastSeenAt(event).isBefore(since) && isUnresolved(event))
                .max(Comparator.comparing(PodStartDiagnosis::isWarning).thenComparing(PodStartDiagnosis::lastSeenAt))
                .map(event -> describe(
                        event.textAt("involvedObject", "kind").orElse("") + " "
                                + event.textAt("involvedObject", "name").orElse(""),
                        event));
    }

    private boolean isUnresolved(Resource event) {
        String name = event.textAt("involvedObject", "name").orElse("");
        String reason = event.textAt("reason").orElse("");
        return switch (event.textAt("involvedObject", "kind").orElse("")) {
            case "StatefulSet" -> isWarning(event) && lacksPods(name);
            // The pod's status has the scheduler's current verdict.
            case "Pod" ->
                isWarning(event)
                        && !reason.equals("FailedScheduling")
                        && pods.stream().anyMatch(pod -> pod.name().equals(name) && isPending(pod));
            // A missing volume driver causes no warning, only this event.
            case "PersistentVolumeClaim" ->
                (isWarning(event) || reason.equals("ExternalProvisioning"))
                        && pods.stream()
                                .anyMatch(
                                        pod -> name.endsWith("-" + pod.name()) && !pod.hasValueAt("spec", "nodeName"));
            default -> false;
        };
    }

    /** The operators' versions differ in which name of the datacenter they use, and in how they treat punctuation. */
    private boolean lacksPods(String statefulSet) {
        long existing = pods.stream()
                .filter(pod -> pod.name().startsWith(statefulSet + "-"))
                .count();
        return datacenter.podsPerRack().entrySet().stream()
                .filter(rack -> existing < rack.getValue())
                .flatMap(rack -> Stream.of(datacenter.resourceName(), datacenter.cassandraName())
                        .map(name -> OperatorNames.toResourceName(datacenter.clusterName())
                                + OperatorNames.toResourceName(name) + rack.getKey() + "sts"))
                .anyMatch(name -> stripPunctuation(name).equalsIgnoreCase(stripPunctuation(statefulSet)));
    }

    private static String stripPunctuation(String name) {
        return name.replaceAll("\\P{Alnum}", "");
    }

    private static boolean isWarning(Resource event) {
        return event.textAt("type").equals(Optional.of("Warning"));
    }

    private static Instant lastSeenAt(Resource event) {
        return event.textAt("series", "lastObservedTime")
                .or(() -> event.textAt("lastTimestamp"))
                .map(Instant::parse)
                .orElseGet(() -> createdAt(event));
    }

    private static Instant createdAt(Resource resource) {
        return resource.textAt("metadata", "creationTimestamp")
                .map(Instant::parse)
                .orElse(Instant.EPOCH);
    }

    private static String describe(String subject, Resource report) {
        return Texts.truncate(
                subject + ": " + report.textAt("reason").orElse("Pending")
                        + report.textAt("message")
                                .map(message -> ": " + message.replace('\n', ' '))
                                .orElse(""),
                MAX_REASON_LENGTH);
    }
}
