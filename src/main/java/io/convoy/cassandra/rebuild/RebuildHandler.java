package io.convoy.cassandra.rebuild;

import io.convoy.cassandra.leases.SendingPace;
import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.link.NodeViews;
import io.convoy.cassandra.link.UnreachableClusterException;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.model.Allowance;
import io.convoy.cassandra.streams.CallSchedule;
import io.convoy.cassandra.streams.RebuildPlan;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.plan.model.CassandraStep.RebuildDatacenter;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;

/**
 * Rebuilds a new datacenter from a source datacenter, so that no write that had reached a quorum is lost.
 *
 * <ol>
 * <li>The ring determines which ranges each new node owns. {@link RebuildPlan} chooses the source nodes for each range.
 * <li>{@link NodeRebuildRunner} runs each node's rebuild calls in sequence; one call streams from several sources in
 * parallel. {@link CallSchedule} chooses the calls so that no source is idle. The step's concurrency and the clients'
 * latency limit how many nodes rebuild at once.
 * <li>A call counts as done only when the node itself has recorded its ranges; see {@link RebuildCallStatus}.
 * <li>A source that goes down is excluded from the remaining work, provided that the other sources suffice. If a new
 * node goes down, the step waits for it and repeats its unfinished call.
 * </ol>
 *
 * <p>Every call is safe to repeat, so Convoy may crash at any time and resume from its step memory. The calls run on
 * the nodes and are not affected by such a crash.
 */
@Singleton
public final class RebuildHandler implements StepHandler<RebuildDatacenter, RebuildMemory> {

    private static final Duration LOOK_LATER = Duration.ofSeconds(3);

    private final CassandraConnections links;
    private final RebuildSettings settings;
    private final SendingPace pace;
    private final Map<ClusterConnections, KnownRing> rings = Collections.synchronizedMap(new WeakHashMap<>());

    public RebuildHandler(CassandraConnections links, RebuildSettings settings, SendingPace pace) {
        this.links = links;
        this.settings = settings;
        this.pace = pace;
    }

    @Override
    public Class<RebuildDatacenter> stepType() {
        return RebuildDatacenter.class;
    }

    @Override
    public Class<RebuildMemory> memoryType() {
        return RebuildMemory.class;
    }

    @Override
    public Outcome advance(RebuildDatacenter step, StepContext context, StepMemory<RebuildMemory> memory) {
        try {
            ClusterConnections link = links.to(context.cluster());
            KnownRing ring = rings.computeIfAbsent(link, ignored -> new KnownRing());
            Outcome outcome = look(step, link, ring, context, memory);
            if (!isFinal(outcome)) {
                return outcome;
            }
            // A final outcome must not rest on a cached ring, so poll once more with a fresh one.
            ring.doubt();
            Outcome last = look(step, link, ring, context, memory);
            if (isFinal(last)) {
                pace.giveBack(context.cluster());
            }
            return last;
        } catch (UnreachableException | UnreachableClusterException e) {
            return Outcome.waiting(
                    "Convoy cannot observe the cluster; its rebuilds continue meanwhile: " + e.getMessage(),
                    LOOK_LATER);
        }
    }

    private static boolean isFinal(Outcome outcome) {
        return outcome instanceof Outcome.Done || (outcome instanceof Outcome.Failed failed && !failed.retryable());
    }

    private Outcome look(
            RebuildDatacenter step,
            ClusterConnections link,
            KnownRing ring,
            StepContext context,
            StepMemory<RebuildMemory> memory) {
        Instant now = context.now();
        RebuildSnapshot scene = RebuildSnapshot.look(link, step, ring);
        if (scene.obstacle().isPresent()) {
            return Outcome.giveUp("Rebuild of " + step.datacenter() + " from " + step.source() + " is not possible: "
                    + scene.obstacle().get());
        }
        RebuildState state =
                new RebuildState(scene.keyspaces(), memory.get().orElse(RebuildMemory.NOTHING), scene.hostIds());
        RebuildPlan plan = plan(scene, state);
        Set<String> busy = plan.isComplete() && state.open().isEmpty()
                ? Set.of()
                : state.busy(plan, scene.live(), nodesAtOnce(step, link, scene, context), now);
        NodeAnswers<NodeRebuild.Report> reports =
                NodeAnswers.ask(busy, goOn(step, link, ring, state, schedule(plan, state), now), links.threads());
        reports.given().forEach((target, report) -> state.learn(target, report, now));
        boolean further = reports.given().values().stream()
                .anyMatch(report -> !report.done().isEmpty());
        Outcome outcome = new RebuildOutcome(
                        scene,
                        state,
                        further ? plan(scene, state) : plan,
                        reports,
                        ring.backlogs().behind(busy))
                .outcome(step, settings, now);
        memory.set(outcome instanceof Outcome.Failed ? state.memory().withoutTroubles() : state.memory());
        return outcome;
    }

    /**
     * Adapts the source nodes' stream throughput to the clients' latency, and returns how many nodes may rebuild at
     * once at that latency.
     */
    private int nodesAtOnce(
            RebuildDatacenter step, ClusterConnections link, RebuildSnapshot scene, StepContext context) {
        Allowance allowance = link.allowance(scene.coordinators(), links.threads());
        pace.keep(context.cluster(), context.run(), scene.available(), step.bytesPerSecond(), allowance);
        return allowance.of(step.concurrency());
    }

    private CallSchedule schedule(RebuildPlan plan, RebuildState state) {
        return new CallSchedule(
                plan, state.ledger(), state.openCalls(), settings.callSize().bytes());
    }

    private Function<String, NodeRebuild.Report> goOn(
            RebuildDatacenter step,
            ClusterConnections link,
            KnownRing ring,
            RebuildState state,
            CallSchedule schedule,
            Instant now) {
        CallsUnderway underway = ring.underway();
        return target -> new NodeRebuild(link.jmx(target), new NodeViews(link.cql(target)), step.source(), underway)
                .advance(
                        Optional.ofNullable(state.open().get(target)),
                        () -> state.mayBegin(target, now) && ring.backlogs().allowMore(link.jmxNode(target), now)
                                ? schedule.next(target)
                                : Optional.empty(),
                        now,
                        settings.budget());
    }

    private static RebuildPlan plan(RebuildSnapshot scene, RebuildState state) {
        return RebuildPlan.of(scene.keyspaces(), state.ledger(), scene.available());
    }
}
