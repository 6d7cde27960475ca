package io.convoy.kafka.managed;

import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import java.util.ArrayList;
import java.util.List;

/** Produces plan findings for a cluster whose brokers are run by a managed service or by Strimzi. */
public final class ServiceFindings {

    private ServiceFindings() {}

    /** Returns the reasons why new brokers cannot join the cluster; empty for a self-managed cluster. */
    public static List<Finding> ofJoining(ServiceTraces traces) {
        List<Finding> findings = new ArrayList<>();
        ManagedService.of(traces).ifPresent(service -> {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    "brokers",
                    service.objection() + ".",
                    "Set target.strategy to kafka-mirror-maker or kafka-drain-out: they move topics and clients to a"
                            + " cluster of your own."));
            if (service == ManagedService.STRIMZI) {
                findings.addAll(StrimziFindings.ofJoining(traces));
            }
        });
        return findings;
    }

    /** Returns the warnings that apply when clients move from this cluster to a separate one. */
    public static List<Finding> ofLeaving(ServiceTraces traces) {
        return ManagedService.of(traces)
                .filter(ManagedService.STRIMZI::equals)
                .map(service -> StrimziFindings.ofLeaving())
                .orElse(List.of());
    }
}
