package io.convoy.migration.execution.condition;

/** The conditions that Convoy observes beside the steps, in the network and at the clients. */
public enum MonitorCode implements ConditionCode {
    CONVOY_CUT_OFF(
            Effect.WARN,
            Concern.UNKNOWN,
            "Restore Convoy's access to the nodes",
            "Check the route from Convoy to the cluster. The run then continues by itself."),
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
