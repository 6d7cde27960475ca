package io.convoy.cli.client;

/** The points at which a test kills Convoy: during each durable write of one poll, and between the writes. */
public enum KillPoint {
    /** The claim is being written, and none of it is durable yet. */
    IN_CLAIM,
    /** The claim is being committed. It becomes durable, but Convoy never learns that. */
    AT_COMMIT_OF_CLAIM,
    /** The external effect has happened, but Convoy has not received the response. */
    AFTER_EFFECT,
    /** Convoy knows of the effect and is writing the outcome, none of which is durable yet. */
    IN_SETTLEMENT,
    /** The outcome is being committed. It becomes durable, but Convoy never learns that. */
    AT_COMMIT_OF_SETTLEMENT
}
