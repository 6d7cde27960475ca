package io.convoy.program.decide;

import io.convoy.base.ClusterName;
import io.convoy.program.model.ProgramMember;

/** The admission decision for one cluster that has not started. */
public sealed interface AdmissionDecision {

    ProgramMember member();

    default ClusterName cluster() {
        return member().cluster();
    }

    /** The cluster may start now. */
    record Start(ProgramMember member) implements AdmissionDecision {}

    /** The cluster may not start, for the given reason. */
    record Withheld(ProgramMember member, WithholdReason reason) implements AdmissionDecision {}
}
