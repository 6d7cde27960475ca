package io.convoy.migration.execution.condition;

/** The conditions that Convoy observes beside the steps, in the network and at the clients. */
public enum MonitorCode implements ConditionCode {
    CLIENTS_STARVING(
            Effect.WAIT,
            Concern.CLIENTS,
            "Restore the copy for the moved consumers",
            "Repair MirrorMaker, or let the applications go back to the source."),

    CLIENTS_STOPPED(
            Effect.WAIT,
            Concern.CLIENTS,
            "Finish the cutover",
            "Remove what the step waits for, and start the clients when Convoy asks. Otherwise let them go back, or roll back."),

    CONVOY_CUT_OFF(
            Effect.WARN,
            Concern.UNKNOWN,
            "Restore Convoy's access to the nodes",
            "Repair Convoy's route or tunnel. Do not stop or remove the nodes."),

    LOSS_ACCEPTED(
            Effect.WARN,
            Concern.DATA,
            "Review the accepted loss",
            "Read in `convoy evidence` what was given up, and by whom."),

    MIRROR_STALLED(
            Effect.WARN,
            Concern.UNKNOWN,
            "Check the MirrorMaker workers",
            "Check that MirrorMaker runs, and that it reaches the source."),

    NODE_DOWN(
            Effect.WARN,
            Concern.CLIENTS_AND_DATA,
            "Start the nodes",
            "Start the machine and its server. After 15 minutes, Convoy also says what to do if the machine is gone for good."),

    NODE_LOST(
            Effect.WAIT,
            Concern.UNKNOWN,
            "Replace the lost node",
            "Keep the other nodes running until the run has removed this one, or you have replaced it."),

    NO_LEADER(
            Effect.WARN,
            Concern.CLIENTS,
            "Restore the partition leaders",
            "Start or reconnect the brokers that have the replicas of these partitions."),

    PORT_CLOSED(
            Effect.WARN,
            Concern.CLIENTS_AND_DATA,
            "Check the network",
            "Check the firewalls, routes and MTU for the named port. A broker that has stopped copying for another reason looks the same."),

    REQUESTS_DEGRADED(
            Effect.WARN,
            Concern.CLIENTS,
            "Check the clients",
            "Compare with the clients' own monitoring. If the copy slows them down, lower its rate with `convoy tune`."),

    REQUESTS_FAILING(
            Effect.WARN,
            Concern.CLIENTS,
            "Check the failing requests",
            "Read the nodes' logs. If the move is the cause, pause it or lower its rate with `convoy tune`."),

    SITES_CUT_OFF(
            Effect.WARN,
            Concern.CLIENTS_AND_DATA,
            "Check the network",
            "Check the firewalls, routes and MTU for the link between the sites."),

    STEP_INTERRUPTED(
            Effect.WARN, Concern.DATA, "Continue the run", "Resume or retry the run soon, so that the step can end."),

    UNCLASSIFIED(
            Effect.NEED_PERSON,
            Concern.UNKNOWN,
            "Check the run",
            "Read the run's message, and check the cluster yourself."),
    ;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Definition definition;

    MonitorCode(Effect effect, Concern concern, String title, String remedy) {
        this.definition = new Definition(effect, concern, title, remedy);
    }

    @Override
    public Definition definition() {
        return definition;
    }
}
