package io.convoy.kubernetes.rebuild;

import io.convoy.execution.run.Progress;
import io.convoy.kubernetes.model.Resource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/**
 * A read-only view of a CassandraTask that rebuilds a datacenter. The task counts as complete once every pod has been
 * tried, even if all of them failed.
 */
record RebuildTask(Resource resource) {

    String uid() {
        return resource.text("metadata", "uid").orElse("");
    }

    boolean hasEnded() {
        return resource.isTrue("Complete") || resource.has("status", "completionTime");
    }

    /**
     * Explains why a finished task did not rebuild all pods from the given source, or returns empty if it did. The
     * pods' own error messages follow on separate lines.
     */
    Optional<String> fault(int pods, String source) {
        String errors = resource.entries("status", "podStatuses").entrySet().stream()
                .filter(pod -> pod.getValue().text("status").equals(Optional.of("ERROR")))
                .map(pod -> "\n" + pod.getKey() + ": "
                        + pod.getValue().text("error").orElse("no reason is given"))
                .collect(Collectors.joining());
        if (!errors.isEmpty() || resource.isTrue("Failed") || count("failed") > 0 || count("succeeded") < pods) {
            return Optional.of("has failed: " + share(pods) + errors);
        }
        return resource.list("spec", "jobs").stream()
                .flatMap(job -> job.text("args", "source_datacenter").stream())
                .filter(used -> !used.equals(source))
                .findFirst()
                .map(used -> "has copied from " + used + ", not from " + source);
    }

    Progress progress(int pods) {
        List<Progress.Part> parts = resource.entries("status", "podStatuses").entrySet().stream()
                .map(pod -> new Progress.Part(
                        pod.getKey(), pod.getValue().text("status").orElse(""), OptionalDouble.empty()))
                .toList();
        return Progress.of(share(pods), (double) count("succeeded") / Math.max(1, pods), parts);
    }

    private String share(int pods) {
        return count("succeeded") + " of " + pods + " pods are rebuilt";
    }

    private int count(String result) {
        return resource.number("status", result).orElse(0);
    }
}
