package io.convoy.migration.execution.condition;

/** The conditions of steps and checks that all engines share. */
public enum RunCode implements ConditionCode {
    ACCESS_REFUSED(
            Effect.NEED_PERSON,
            Concern.UNKNOWN,
            "Restore Convoy's access to the servers",
            "Correct the login, its rights or the certificates. The run then continues by itself."),

    ADDRESS_CONFLICT(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Correct the new addresses",
            "Give the new nodes addresses that no other node uses."),

    ANSWER_AWAITED(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Answer the question",
            "Do what the step asks, then confirm it with `convoy answer`."),

    APPLICATIONS_AWAITED(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Switch the applications",
            "Each owner does the task that the application board shows, and answers it."),

    APPLICATION_UNCONFIRMED(
            Effect.NEED_PERSON,
            Concern.CLIENTS,
            "Check the applications",
            "Check that each named application works on the new servers and has left the old ones. Waive it only if Convoy cannot see that."),

    CHECK_FAILED(
            Effect.CLOSE_GATE,
            Concern.UNKNOWN,
            Transience.LASTING_IF_REPEATED,
            "Check Convoy's access to the servers",
            "Convoy repeats the check. If it keeps failing, correct the error that it reports."),

    CLIENTS_REMAIN(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Move the remaining clients",
            "Move or stop the named clients. Waive only a client that may lose its connection."),

    CLIENTS_RETURNED(
            Effect.NEED_PERSON,
            Concern.CLIENTS,
            "Move the returned clients",
            "Keep the old nodes running, and point the named clients at the new ones."),

    CLUSTER_DRIFTED(
            Effect.NEED_PERSON,
            Concern.DATA,
            "Review the outside change",
            "Approve the amendment that `convoy amend` proposes, or undo the change and retry. A retry alone accepts the cluster as it is."),

    FOREIGN_NODE(
            Effect.NEED_PERSON,
            Concern.UNKNOWN,
            "Correct the node addresses",
            "An address leads to another server than the planned one. Leave that server alone, and correct the address or its DNS record."),

    MACHINE_UNIDENTIFIED(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Identify the machines",
            "Restore Convoy's access to the machine. Waive the check only after you have verified the machine yourself."),

    NEW_NODE_UNSAFE(
            Effect.NEED_PERSON,
            Concern.CLIENTS_AND_DATA,
            "Correct the new nodes",
            "Correct the named settings, and restart the nodes. If a difference is deliberate, roll back, put it into `target.settings` and plan again."),

    NODES_DOWN(
            Effect.NEED_PERSON,
            Concern.CLIENTS_AND_DATA,
            "Check the missing nodes",
            "The cluster sees the named nodes as down. Start them or, if they run, restore their network."),

    NODES_UNREADABLE(
            Effect.NEED_PERSON,
            Concern.UNKNOWN,
            Transience.LASTING_IF_REPEATED,
            "Restore Convoy's access to the nodes",
            "Check that the named nodes run, and that Convoy reaches their ports."),

    NODE_STILL_MEMBER(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Check the leaving nodes",
            "Keep the node running. Convoy deletes it once the cluster no longer needs it."),

    NODE_WORK_AWAITED(
            Effect.NEED_PERSON, Concern.SCHEDULE, "Work on the nodes", "Follow the step's instructions for each node."),

    POINT_OF_NO_RETURN(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Confirm the point of no return",
            "Check the clients, then confirm with `convoy answer`. The run cannot be rolled back afterwards."),

    POLL_FAILED(
            Effect.WAIT,
            Concern.UNKNOWN,
            "Check the failing step",
            "If the error lasts, correct it. Convoy keeps polling, and the work on the cluster continues."),

    PORT_UNREACHABLE(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Open the ports",
            "Open the named port between the two networks. Waive it only if the probe takes another path than the nodes."),

    PREFLIGHT_BLOCKED(
            Effect.NEED_PERSON,
            Concern.UNKNOWN,
            "Correct the blockers",
            "Correct each named blocker. The run then continues by itself."),

    PROOF_PENDING(
            Effect.WAIT,
            Concern.SCHEDULE,
            "Wait for the checks",
            "The gate opens by itself when the check has passed."),

    RESTORED_CLIENTS_UNKNOWN(
            Effect.NEED_PERSON,
            Concern.CLIENTS,
            "Check the clients",
            "Make sure that all clients run on the nodes that stay, then waive the check."),

    RESTORED_RUN_DIFFERS(
            Effect.NEED_PERSON,
            Concern.UNKNOWN,
            "Review the restored run",
            "If the move went on after the backup, use `convoy abandon`. Otherwise correct the cluster, or use `convoy amend`."),

    SCHEMA_PERMIT_OPEN(
            Effect.WAIT,
            Concern.SCHEDULE,
            "Wait for the schema permits",
            "The run continues by itself when the permits have ended."),

    STEP_FAILED(
            Effect.WAIT,
            Concern.UNKNOWN,
            "Check the failed step",
            "Convoy retries if that can help. If the run needs attention, correct the cause and use `convoy retry`, or roll back."),

    STEP_OVERDUE(
            Effect.WARN,
            Concern.UNKNOWN,
            "Check the overdue step",
            "Check the nodes for which the step waits. Convoy keeps polling, and the run continues when the work has ended."),

    STEP_STALLED(
            Effect.WARN,
            Concern.UNKNOWN,
            "Check the stalled step",
            "Check the nodes' logs, their disks and the link between the sites. Convoy keeps polling."),

    WATCHER_FAILED(
            Effect.WAIT,
            Concern.UNKNOWN,
            "Check Convoy's access to the servers",
            "Convoy repeats the observation. Until it succeeds, a warning may be missing."),
    ;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Definition definition;

    RunCode(Effect effect, Concern concern, String title, String remedy) {
        this.definition = new Definition(effect, concern, title, remedy);
    }

    RunCode(Effect effect, Concern concern, Transience transience, String title, String remedy) {
        this.definition = new Definition(effect, concern, transience, title, remedy);
    }

    @Override
    public Definition definition() {
        return definition;
    }
}
