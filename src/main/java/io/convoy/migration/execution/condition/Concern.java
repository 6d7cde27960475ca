package io.convoy.migration.execution.condition;

/** What suffers, or may suffer, while a condition lasts. */
public enum Concern {
    CLIENTS,
    DATA,
    CLIENTS_AND_DATA,
    /** Only the move is delayed. */
    SCHEDULE,
    /** The cause is not classified, so neither clients nor data are known to be safe. */
    UNKNOWN;

    public boolean includesClients() {
        return this == CLIENTS || this == CLIENTS_AND_DATA;
    }

    public boolean includesData() {
        return this == DATA || this == CLIENTS_AND_DATA;
    }
}
