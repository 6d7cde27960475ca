package io.convoy.migration.provision;

import java.util.Optional;

/** The state of one node, as reported by the provisioner that creates and deletes it. */
public sealed interface ProvisionState {

    /** Returns what the provisioning program wrote to standard error during this call, which is usually nothing. */
    default String diagnostics() {
        return "";
    }

    /** The node does not exist: it was never created, or it was deleted with its data. */
    record Absent(String diagnostics) implements ProvisionState {
        public Absent() {
            this("");
        }
    }

    /** The node is starting or stopping, so the caller should poll again. */
    record Underway(String detail, String diagnostics) implements ProvisionState {
        public Underway(String detail) {
            this(detail, "");
        }
    }

    /** The node's process runs at this address. Only the cluster can confirm whether the node has joined it. */
    record Present(String address, String diagnostics) implements ProvisionState {
        public Present(String address) {
            this(address, "");
        }
    }

    /**
     * The node is not running and is not known to be deleted. {@link Provisioner#provide} starts it again.
     *
     * @param mark the {@link NodeOrder#mark()} that the provisioner has stored, after it has disabled the node's start at boot
     */
    record Stopped(String address, String diagnostics, Optional<String> mark) implements ProvisionState {
        public Stopped(String address) {
            this(address, "", Optional.empty());
        }
    }

    /**
     * The operator must act.
     *
     * @param instruction a self-contained instruction, because the operator may read nothing else
     * @param confirmable whether the operator must confirm the result, because Convoy cannot observe it
     */
    record ActionRequired(String instruction, boolean confirmable) implements ProvisionState {}

    /**
     * The provisioner reported an error or could not be called.
     *
     * @param reason the error; its first line is the summary, which alone is logged, and any further lines hold the
     *     provisioning program's standard error
     */
    record Failed(String reason) implements ProvisionState {}
}
