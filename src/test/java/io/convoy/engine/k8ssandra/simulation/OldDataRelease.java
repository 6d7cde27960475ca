package io.convoy.engine.k8ssandra.simulation;

import static io.convoy.engine.k8ssandra.model.ResourceKind.POD;

import io.convoy.engine.k8ssandra.client.KubernetesException;
import io.convoy.migration.aftercare.AftercareCheck;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.OldDataDeleter;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.program.aftercare.InMemoryItemContext;
import io.convoy.program.aftercare.TestOldDataChecks;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Invariant;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The owner who starts the aftercare item that deletes the kept claims: too early, while pods mount them, and when nothing needs them. */
final class OldDataRelease {
    private static final int MAX_POLLS = 20;

    private final Site site;
    private final KubernetesInvariants invariants;
    private final SimulatedConvoy convoy;
    private final InMemoryItemContext context;

    OldDataRelease(Site site, KubernetesInvariants invariants, SimulatedConvoy convoy, ChangePlan plan) {
        this.site = site;
        this.invariants = invariants;
        this.convoy = convoy;
        this.context = new InMemoryItemContext(
                convoy.id(),
                convoy.entry(),
                InMemoryItemContext.createCluster(Map.of()),
                plan.steps().stream().map(PlannedStep::apply).toList());
    }

    void run() {
        context.setDue(LocalDate.now(VirtualTime.CLOCK).plusDays(7));
        startItem();

        context.setDue(LocalDate.EPOCH);
        site.planes.forEach(plane -> plane.pods.forEach(pod ->
                plane.api.apply(POD, "recover-" + pod.datacenter, Map.of("spec", Manifests.buildPodSpec(pod.claim)))));
        startItem();

        site.planes.forEach(plane -> plane.pods.forEach(pod -> plane.api.delete(POD, "recover-" + pod.datacenter)));
        invariants.mustKeepOldData = false;
        CheckResult result = startItem();
        if (!(result instanceof CheckResult.Done)) {
            throw Invariant.LIVENESS.violated("old-data-left", result.toString());
        }
    }

    private CheckResult startItem() {
        for (int polls = 1; ; polls++) {
            CheckResult result = convoy.callWhenUp(this::poll);
            Instant next = VirtualTime.now().plusSeconds(10);
            VirtualTime.advanceTo(() -> next);
            if (!(result instanceof CheckResult.Running) || polls == MAX_POLLS) {
                return result;
            }
        }
    }

    /** Like the server, this polls again after a lost answer. */
    private CheckResult poll() {
        AftercareCheck check = TestOldDataChecks.create(
                site.ring.beans().list(OldDataDeleter.class), convoy.get(NoteStore.class)::open);
        try {
            return check.poll(context);
        } catch (KubernetesException e) {
            return new CheckResult.Running(e.toString(), List.of(), Optional.empty(), Duration.ZERO);
        }
    }
}
