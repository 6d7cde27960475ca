package io.convoy.provision;

/** What a provisioner knows of one ordered node. */
public sealed interface ProvisionState {

    /** What the provisioner's program wrote to its standard error during this call; mostly empty. */
    default String diagnostics() {
        return "";
    }

    /** No such node: never made, or gone with its data. */
    record Absent(String diagnostics) implements ProvisionState {
        public Absent() {
            this("");
        }
    }

    /** On its way up or down; ask again. */
    record Underway(String detail, String diagnostics) implements ProvisionState {
        public Underway(String detail) {
            this(detail, "");
        }
    }

    /** Its process runs under this address; whether it has joined its cluster is the cluster's to say. */
    record Present(String address, String diagnostics) implements ProvisionState {
        public Present(String address) {
            this(address, "");
        }
    }

    /** Not running, and not known to be deleted; {@link Provisioner#provide} starts it again. */
    record Stopped(String address, String diagnostics) implements ProvisionState {
        public Stopped(String address) {
            this(address, "");
        }
    }

    /**
     * The operator has to act.
     *
     * @param instruction complete, because it may be all that the operator reads
     * @param confirmable whether Convoy cannot observe the result, so that the operator has to confirm it
     */
    record ActionRequired(String instruction, boolean confirmable) implements ProvisionState {}

    /**
     * The provisioner reported an error, or could not be called.
     *
     * @param reason includes the program's standard error, after the first line, because only that line is logged
     */
    record Failed(String reason) implements ProvisionState {}
}
