package io.convoy.migration.aftercare;

import java.time.Duration;

/**
 * An aftercare item that an {@link AftercareCheck} asks for.
 *
 * @param id the item's name in URLs and commands, unique among the items of all checks
 * @param title a noun phrase for the task; it is shown in every state, so it must not claim a result
 * @param instructions what the owner has to do, in a sentence or two
 * @param dueAfter the time from the item's creation to its due date
 */
public record ItemDefinition(String id, String title, String instructions, Duration dueAfter, Start start) {

    /** How the work on an item begins. */
    public enum Start {
        /** The check only reads, or the approved plan allows its work, so Convoy polls it at once. */
        AUTOMATIC,
        /** The check puts load on the cluster or runs a program, so an operator starts it. */
        ON_REQUEST,
        /** Convoy cannot check the item. Its owner confirms it, and it is never polled. */
        MANUAL
    }

    public ItemDefinition {
        if (!id.matches("[a-z][a-z0-9-]*")) {
            throw new IllegalArgumentException("'" + id + "' cannot name an aftercare item");
        }
    }
}
