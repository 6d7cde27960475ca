package io.convoy.provision;

/** What a provisioner knows of one ordered node. */
public sealed interface ProvisionState {

    /** No such node: never made, or gone with its data. */
    record Absent() implements ProvisionState {}

    /** On its way up or down; look again. */
    record Underway(String detail) implements ProvisionState {}

    /** Its process runs under this address; whether it has joined its cluster is the cluster's to say. */
    record Present(String address) implements ProvisionState {}

    /** Not running, with its data kept; {@link Provisioner#provide} starts it again. */
    record Stopped(String address) implements ProvisionState {}

    /**
     * The operator has to act.
     *
     * @param instruction complete, because it may be all that the operator reads
     * @param confirmable whether Convoy cannot observe the result, so that the operator has to confirm it
     */
    record ActionRequired(String instruction, boolean confirmable) implements ProvisionState {}

    /** The provisioner reported an error, or could not be called. */
    record Failed(String reason) implements ProvisionState {}
}
