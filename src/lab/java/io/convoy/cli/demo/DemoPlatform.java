package io.convoy.cli.demo;

import io.convoy.lab.files.LoopbackAddresses;
import io.convoy.lab.software.ServerJava;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What this machine offers to the demo's clusters. Only {@link PaymentsDemoCluster} runs everywhere. */
public record DemoPlatform(boolean hasJava17, boolean hasLoopbackRange) {

    public static DemoPlatform detect() {
        return new DemoPlatform(
                ServerJava.findInstalled(ServerJava.DEFAULT_VERSION).isPresent(), LoopbackAddresses.hasWholeRange());
    }

    /** Describes what the cluster lacks here and how to get it, or returns empty if it can run. */
    public Optional<String> describeUnmetNeeds(String cluster) {
        List<String> needs = new ArrayList<>();
        if (!hasJava17) {
            needs.add("a JDK 17 (set CONVOY_LAB_JAVA_HOME to one)");
        }
        if (!hasLoopbackRange) {
            needs.add("all addresses of 127.0.0.0/8 (use Linux)");
        }
        return needs.isEmpty() || cluster.equals(PaymentsDemoCluster.CLUSTER.value())
                ? Optional.empty()
                : Optional.of(String.join(" and ", needs));
    }
}
