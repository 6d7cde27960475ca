package io.convoy.wave.admission;

import io.convoy.execution.engine.SuccessListener;
import io.convoy.execution.run.Run;
import io.convoy.inventory.store.MovedClusters;
import io.convoy.nodestatus.ObservedMembers;
import io.convoy.plan.model.ChangePlan;
import jakarta.enterprise.context.ApplicationScoped;

/** Updates the inventory when a cluster has moved, so that its status and its next move start from the new side. */
@ApplicationScoped
class MoveRecorder implements SuccessListener {

    private final MovedClusters moved;
    private final ObservedMembers members;

    MoveRecorder(MovedClusters moved, ObservedMembers members) {
        this.moved = moved;
        this.members = members;
    }

    @Override
    public void onSuccess(Run run, ChangePlan plan) {
        moved.recordMove(run.cluster(), plan.strategy(), members.findAddresses(run.cluster()));
    }
}
