package io.convoy.hooks.permits;

/** The phase of a schema freeze. */
public enum FreezeState {
    /** No new permit is granted; open ones may still be in use. */
    REQUESTED,
    /** Every node refused drops when it was last checked. */
    ENFORCED,
    /** The nodes' original settings are being restored. */
    RELEASING
}
