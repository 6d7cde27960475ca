package io.convoy.cli.commands;

import io.convoy.cli.demo.BankDemoCluster;
import io.convoy.cli.demo.ClicksDemoCluster;
import io.convoy.cli.demo.Demo;
import io.convoy.cli.demo.DemoDirectory;
import io.convoy.cli.demo.DemoOptions;
import io.convoy.cli.demo.DemoPlatform;
import io.convoy.cli.demo.K8ssandraDemoCluster;
import io.convoy.cli.demo.Narrator;
import io.convoy.cli.demo.OrdersDemoCluster;
import io.convoy.cli.demo.PaymentsDemoCluster;
import io.convoy.cli.demo.PortMappedDemo;
import io.convoy.cli.server.ConvoyHome;
import io.convoy.common.base.ByteSize;
import io.convoy.common.base.ClusterName;
import io.convoy.lab.files.Installation;
import io.convoy.lab.software.PortMapping;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The {@code demo} command, which migrates real Cassandra and Kafka clusters on this machine, from importing the
 * inventory to verifying the result.
 */
@Command(
        name = "demo",
        description = "Start a real Cassandra and a real Kafka cluster on this machine and move them in turn"
                + " while clients write, read, and drop tables.",
        footer = {
            "",
            "Takes " + Demo.EXPECTED_TIME
                    + " and 5 GiB of memory. Everything listens on 127.0.0.0/8 and is stopped at the end.",
            "Exit code 0 only when nothing was lost and nothing failed."
        },
        mixinStandardHelpOptions = true)
public final class DemoCommand implements OptionalCommand {

    @Option(
            names = "--rollback",
            description = "Stop before the point of no return, roll back, and check that the source is unchanged.")
    boolean rollback;

    @Option(
            names = "--together",
            description = "Move the clusters at the same time. This needs more servers and a stronger machine.")
    boolean together;

    @Option(names = "--keep", description = "Leave everything running until Ctrl-C, so that you can look around.")
    boolean keep;

    @Option(
            names = "--verbose",
            description = "Print every step and every request to the operator, instead of phases and gates.")
    boolean verbose;

    @Option(
            names = "--data",
            paramLabel = "SIZE",
            description = "Data in the Cassandra cluster, replicas included (default: ${DEFAULT-VALUE}).",
            defaultValue = "60MiB")
    String data;

    @Option(
            names = "--inventory",
            paramLabel = "FILE",
            description = "The inventory that the demo imports (default: Convoy's inventory/demo.yaml, or"
                    + " that of --k8ssandra or --bank beside it).")
    @Nullable
    Path inventory;

    @Option(
            names = "--k8ssandra",
            description =
                    "Instead of these clusters move a K8ssandra cluster from one Kubernetes cluster to another. This"
                            + " needs a Kubernetes API server: run k8s/api-server/install once.")
    boolean k8ssandra;

    @Option(
            names = "--bank",
            description =
                    "Instead of these clusters move a Cassandra cluster with mutual TLS, lightweight transactions, a view, an"
                            + " index and stale replicas.")
    boolean bank;

    @Option(
            names = "--clusters",
            paramLabel = "NAME",
            split = ",",
            description = "Clusters to start and move: orders (Cassandra), payments (Kafka), clicks (Kafka on a shared"
                    + " ZooKeeper: nine servers) (default: ${DEFAULT-VALUE}).",
            defaultValue = "orders,payments")
    List<String> clusters;

    @Spec
    CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path file = inventory == null ? defaultInventory() : inventory;
        if (!Files.isReadable(file)) {
            throw new IllegalStateException("There is no readable file " + file + ": name one with --inventory");
        }
        DemoDirectory directory =
                DemoDirectory.of(ConvoyHome.of(System.getenv()).ensureExists());
        DemoPlatform platform = DemoPlatform.detect();
        if (!platform.hasLoopbackRange() && !PortMapping.isActive()) {
            return PortMappedDemo.run(
                    directory, spec.root().commandLine().getParseResult().originalArgs());
        }
        Set<String> clusterNames = selectRunnableClusters(platform);
        DemoOptions options = new DemoOptions(rollback, together, keep, ByteSize.parse(data), file, clusterNames);
        try (Narrator narrator = new Narrator(spec.commandLine().getOut(), verbose)) {
            return new Demo(options, directory, narrator).run();
        }
    }

    /** Leaves out a default cluster that cannot run on this machine, but fails for one that the user has chosen. */
    private Set<String> selectRunnableClusters(DemoPlatform platform) {
        boolean isChosen =
                k8ssandra || bank || spec.commandLine().getParseResult().hasMatchedOption("--clusters");
        Set<String> runnable = new HashSet<>();
        for (String cluster : selectClusters()) {
            Optional<String> needs = platform.describeUnmetNeeds(cluster);
            if (needs.isEmpty()) {
                runnable.add(cluster);
            } else if (isChosen) {
                throw new IllegalStateException("The cluster " + cluster + " needs " + needs.get());
            } else {
                spec.commandLine()
                        .getOut()
                        .println("Left out: the Cassandra cluster " + cluster + ", which needs " + needs.get() + ".");
            }
        }
        return runnable;
    }

    private Path defaultInventory() {
        return Installation.resolve(
                "inventory", k8ssandra ? "demo-k8ssandra.yaml" : bank ? "demo-bank.yaml" : "demo.yaml");
    }

    /**
     * Returns the inventory names of the clusters to start. {@code --k8ssandra} and {@code --bank} each select a demo
     * with one cluster of its own.
     */
    private Set<String> selectClusters() {
        if (k8ssandra && bank) {
            throw new ParameterException(spec.commandLine(), "--k8ssandra and --bank are two demos: choose one");
        }
        return k8ssandra || bank
                ? Set.of((bank ? BankDemoCluster.CLUSTER : K8ssandraDemoCluster.CLUSTER).value())
                : Set.copyOf(requireKnownClusters(clusters));
    }

    private List<String> requireKnownClusters(List<String> requested) {
        List<String> knownClusters = Stream.of(
                        OrdersDemoCluster.CLUSTER, PaymentsDemoCluster.CLUSTER, ClicksDemoCluster.CLUSTER)
                .map(ClusterName::value)
                .toList();
        if (!knownClusters.containsAll(requested)) {
            throw new ParameterException(
                    spec.commandLine(), "--clusters accepts " + knownClusters + ", not " + requested);
        }
        return requested;
    }
}
