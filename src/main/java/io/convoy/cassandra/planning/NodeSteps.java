package io.convoy.cassandra.planning;

import io.convoy.cassandra.preflight.DatacenterMigration;
import io.convoy.plan.model.StepDraft;
import java.util.List;
import java.util.Optional;

/** What whoever runs the nodes does for a plan, phase by phase. */
interface NodeSteps {

    /** After the first look at the cluster, before anything of it changes. */
    List<StepDraft> prepare();

    /** The nodes of this move's new datacenter come up. */
    List<StepDraft> start(DatacenterMigration move);

    /** Somebody can log in to the new datacenter, and nothing has been copied to it. */
    List<StepDraft> open(DatacenterMigration move);

    /** The data is copied in another way than Convoy's own. */
    Optional<List<StepDraft>> fill(DatacenterMigration move);

    /** After the point of no return, before the first keyspace gives up an old datacenter. */
    List<StepDraft> detach();

    /** The nodes of this move's old datacenter, which have left the ring, go with their data. */
    List<StepDraft> retire(DatacenterMigration move);

    /** Only the new nodes are left. */
    List<StepDraft> aftercare();
}
