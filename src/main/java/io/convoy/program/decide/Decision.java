package io.convoy.program.decide;

import io.convoy.base.ClusterName;
import io.convoy.program.model.Member;

/** The admission decision for one cluster that has not started. */
public sealed interface Decision {

    Member member();

    default ClusterName cluster() {
        return member().cluster();
    }

    /** The cluster may start now. */
    record Start(Member member) implements Decision {}

    /** The cluster may not start, for the given reason. */
    record Withheld(Member member, WithholdReason keeper) implements Decision {}
}
