package io.convoy.kafka.reassignment;

import io.convoy.kafka.model.Assignment;
import io.convoy.kafka.model.BenchmarkCluster;
import io.convoy.kafka.model.KafkaGenerate;
import io.convoy.kafka.model.Proposal;
import io.convoy.kafka.model.Traffic;
import io.convoy.kafka.placement.AssignmentDecision;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** Plans large clusters with Convoy's planner and with Kafka's, and prints the results of both. */
final class PlanningSideBySide {

    private static final int ROUNDS = 3;

    private final KafkaGenerate kafka = new KafkaGenerate();

    private PlanningSideBySide() throws ReflectiveOperationException {}

    public static void main(String[] arguments) throws Exception {
        PlanningSideBySide planners = new PlanningSideBySide();
        // The largest cluster comes first, so that its first round measures a JVM that has just started.
        BenchmarkCluster largest = BenchmarkCluster.replaced(66_667, 300, 300);
        Assignment target = planners.compare(largest);
        planners.compare(largest.halfway(target));
        planners.compare(BenchmarkCluster.renewed(66_667, 300, 30));
        planners.compare(BenchmarkCluster.replaced(66_667, 150, 150));
        planners.compare(BenchmarkCluster.replaced(20_000, 30, 30));
        planners.compare(BenchmarkCluster.replaced(20_000, 30, 24));
        planners.compare(BenchmarkCluster.replaced(1200, 12, 12).withUnequalDisks());
        planners.compare(BenchmarkCluster.toUnequalRacks(1200, 12));
        withTraffic(BenchmarkCluster.replaced(66_667, 60, 60));
    }

    private static void withTraffic(BenchmarkCluster cluster) throws Exception {
        System.out.println(cluster.name());
        Traffic traffic = cluster.traffic();
        for (Traffic known : List.of(Traffic.UNKNOWN, traffic)) {
            ReassignmentRequest request = cluster.request(known);
            ReassignmentPlan plan = timed(known.writeRates().size() + " rates known", () -> Planning.plan(request));
            Proposal ours = new Proposal(cluster, plan.decision().to());
            System.out.printf(
                    "  farthest from the mean: bytes %.2f %%, leaders' bytes in %.2f %%, out %.2f %%%n",
                    ours.bytesOff(),
                    ours.farthestFromMean((state, place) -> place == 0 ? traffic.bytesIn(state.id()) : 0),
                    ours.farthestFromMean((state, place) -> place == 0 ? traffic.bytesOut(state.id(), 3) : 0));
        }
    }

    private Assignment compare(BenchmarkCluster cluster) throws Exception {
        System.out.println(cluster.name());
        ReassignmentRequest request = cluster.request(AssignmentDecision.NONE);
        ReassignmentPlan plan = timed("Convoy", () -> Planning.plan(request));
        ReassignmentRequest later = cluster.request(plan.decision());
        timed("Convoy, the same move again", () -> Planning.plan(later));
        Map<?, ?> generated = timed("Kafka", kafka.call(cluster));

        Proposal ours = new Proposal(cluster, plan.decision().to());
        Proposal theirs = new Proposal(cluster, KafkaGenerate.assignment(generated));
        printBytes(plan.forecast(), ours, theirs);
        printEvenness("Convoy", ours);
        printEvenness("Kafka", theirs);
        return plan.decision().to();
    }

    /**
     * Prints the CPU time of the planning and returns its result. CPU time is nearly the same on a busy and on an idle
     * machine.
     */
    private static <T> T timed(String who, Callable<T> planning) throws Exception {
        long first = processorMillis(planning);
        long best = first;
        for (int round = 2; round <= ROUNDS; round++) {
            best = Math.min(best, processorMillis(planning));
        }
        System.out.printf("  processor time %-28s first %5d ms, best %5d ms%n", who, first, best);
        return planning.call();
    }

    private static long processorMillis(Callable<?> planning) throws Exception {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long start = threads.getCurrentThreadCpuTime();
        planning.call();
        return Duration.ofNanos(threads.getCurrentThreadCpuTime() - start).toMillis();
    }

    private static void printBytes(CopyForecast forecast, Proposal ours, Proposal theirs) {
        System.out.printf(
                "  bytes copied   Convoy ÷ least possible %.3f, Convoy ÷ Kafka %.3f; over the link Convoy ÷ Kafka %.3f%n",
                ratio(ours.copied(), ours.least()),
                ratio(ours.copied(), theirs.copied()),
                ratio(forecast.crossSiteBytes().bytes(), theirs.copiedFromLeadersAcross()));
    }

    private static void printEvenness(String who, Proposal proposal) {
        System.out.printf(
                "  %-14s in distinct racks %.2f %%; farthest from the mean: bytes %.2f %%, replicas %.2f %%, leaders %.2f %%; fullest disk %.1f %%%n",
                who,
                proposal.percentInDistinctRacks(),
                proposal.bytesOff(),
                proposal.replicasOff(),
                proposal.leadersOff(),
                proposal.fullestDisk());
    }

    private static double ratio(long one, long other) {
        return (double) one / other;
    }
}
