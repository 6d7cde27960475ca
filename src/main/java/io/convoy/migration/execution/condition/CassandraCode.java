package io.convoy.migration.execution.condition;

/** The conditions of Cassandra moves. */
public enum CassandraCode implements ConditionCode {
    CONVERSION_UNREPAIRED(
            Effect.NEED_PERSON,
            Concern.DATA,
            "Check the failed repair",
            "Correct what makes the repair fail. The keyspace keeps its replicas meanwhile."),

    COPY_RESTARTED(
            Effect.WARN,
            Concern.SCHEDULE,
            "Pause the jobs that truncate tables",
            "Pause the jobs that truncate or recreate the named tables until the copy has ended. A waived table gets no pass."),

    DELETIONS_MISSED(
            Effect.NEED_PERSON,
            Concern.DATA,
            "Decide about missed deletions",
            "Waive a table whose rows only expire. For any other, have the application repeat its deletions since the outage began, and then waive it."),
    DOWNTIME_CANCELLED_AGAIN(
            Effect.CLOSE_GATE,
            Concern.SCHEDULE,
            "Review the cancelled downtimes",
            "Keep the clients running. Remove the cause, then waive the objection to allow one more downtime."),

    DOWNTIME_TOO_LONG(
            Effect.CLOSE_GATE,
            Concern.SCHEDULE,
            "Review the expected downtime",
            "Keep the clients running. Raise `target.longestDowntime` if the estimate is acceptable."),

    EARLY_CLIENTS(
            Effect.NEED_PERSON,
            Concern.CLIENTS,
            "Correct the early clients",
            "Set the named clients' local datacenter to the old one, with a local consistency level. Their reads in the new one may miss rows."),

    EARLY_READS(
            Effect.NEED_PERSON,
            Concern.CLIENTS,
            "Stop the early reads",
            "Keep clients from reading the named keyspaces in the new datacenter until their copy has ended."),

    FILES_DAMAGED(
            Effect.NEED_PERSON,
            Concern.DATA,
            "Repair the damaged files",
            "Scrub and repair the named tables on their nodes, then use `convoy retry`."),

    HINTS_UNDELIVERED(
            Effect.CLOSE_GATE,
            Concern.SCHEDULE,
            Transience.TRANSIENT,
            "Check the hint delivery",
            "Check that delivery is not paused (`nodetool resumehandoff`), or speed it up with `nodetool sethintedhandoffthrottlekb`."),

    KEYSPACE_LEFT_BEHIND(
            Effect.NEED_PERSON,
            Concern.DATA,
            "Move the remaining keyspaces",
            "Approve the amendment that `convoy amend` proposes, or move or drop the keyspace by hand."),

    KEYSPACE_NOT_COPIED(
            Effect.CLOSE_GATE,
            Concern.SCHEDULE,
            "Copy the missing keyspaces",
            "Approve the amendment that `convoy amend` proposes. Waive only a keyspace that the moving clients do not use."),

    LOGIN_REFUSED(
            Effect.NEED_PERSON,
            Concern.CLIENTS,
            "Correct the logins on the new nodes",
            "Compare the nodes' authentication and encryption settings with their orders, correct them and restart the nodes."),

    LOST_NODE_IN_RING(
            Effect.WARN,
            Concern.DATA,
            "Check the lost node",
            "Replace the node and repair its replacement. Convoy then proposes an amendment."),

    NATIVE_TRANSPORT_DISABLED(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Enable CQL on the old nodes",
            "Run `nodetool enablebinary` on the named nodes. Convoy needs CQL on them until their decommission."),

    NODE_MISPLACED(
            Effect.NEED_PERSON,
            Concern.CLIENTS_AND_DATA,
            "Correct the misplaced nodes",
            "A node has joined another datacenter or rack than its order names. Follow the step's message, or roll back."),

    NODE_WITHOUT_LOGIN(
            Effect.NEED_PERSON,
            Concern.DATA,
            "Stop the unprotected nodes",
            "Stop the named nodes now, because any client can read and change data there. Correct their authenticator before you start them again."),

    OWNERSHIP_UNEVEN(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Review the token ownership",
            "Roll back and start the nodes with the tokens of their orders, or accept the imbalance with `convoy answer`."),

    REAPER_SEEDS_STALE(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Update Reaper's seeds",
            "Give Reaper a seed that stays, with the statement in the step's instructions."),

    REBUILD_BLOCKED(
            Effect.NEED_PERSON,
            Concern.UNKNOWN,
            "Check the rebuild",
            "Correct what the step reports for each node. The copy then continues."),

    REPAIRS_PAUSED_TOO_LONG(
            Effect.WARN,
            Concern.DATA,
            "Check the paused repairs",
            "Raise `gc_grace_seconds` of the named tables until the move and its repair are over. Otherwise deleted rows can come back."),

    REPAIR_HANGS(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            Transience.TRANSIENT,
            "End the hanging repair",
            "End the repair on the named node as the message says. Convoy refuses permits until it has ended, and then repeats it."),
    REPLICAS_UNPROVEN(
            Effect.NEED_PERSON,
            Concern.DATA,
            "Check the pass",
            "Keep all nodes running, and correct what the step reports. Convoy continues the pass."),

    REPLICATION_CHANGED(
            Effect.NEED_PERSON,
            Concern.DATA,
            "Review the changed replication",
            "Approve the amendment that `convoy amend` proposes, or repair the keyspace and alter it by hand."),

    ROWS_CHANGING(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Pause the busiest writers",
            "Pause the writers of the named rows for a moment. Convoy keeps comparing them."),

    ROWS_DIFFER(
            Effect.NEED_PERSON,
            Concern.DATA,
            "Check the differing rows",
            "Keep both datacenters running, and move no clients. Find out why only the new one has these rows, and do not repair across the datacenters."),

    RETURN_DELAYED(
            Effect.WARN,
            Concern.DATA,
            "Decide whether the clients can wait",
            "Let the pass end, and the gate opens by itself. Or waive `proof:missed-writes`, and the clients can miss writes."),

    ROWS_MAY_HAVE_RETURNED(
            Effect.NEED_PERSON,
            Concern.DATA,
            "Check the truncated tables",
            "Save the rows that you need, then truncate or drop the table again. A waived table keeps any rows that came back."),

    SEEDS_LEAVING(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Edit the seed lists",
            "Give each named node a seed that stays. On 3.11 or a single node, then confirm it with `convoy answer`."),

    SNAPSHOT_MISSING(
            Effect.NEED_PERSON,
            Concern.UNKNOWN,
            "Check the snapshots",
            "Check that the named nodes run and have free disk space. Convoy tries again."),

    TABLES_UNCOMPARABLE(
            Effect.NEED_PERSON,
            Concern.DATA,
            "Check the unreadable tables",
            "Correct what keeps Convoy from reading the named tables. A waived table gets no pass."),

    TRANSACTIONS_IN_USE(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Review the lightweight transactions",
            "Roll back and plan again, so that all clients move at once. Waive only a keyspace whose transactions never run in both datacenters at the same time."),

    UNNAMED_CLIENT(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Find the unnamed client",
            "Find the sender by the tables that it uses, and move or stop it."),
    ;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Definition definition;

    CassandraCode(Effect effect, Concern concern, String title, String remedy) {
        this.definition = new Definition(effect, concern, title, remedy);
    }

    CassandraCode(Effect effect, Concern concern, Transience transience, String title, String remedy) {
        this.definition = new Definition(effect, concern, transience, title, remedy);
    }

    @Override
    public Definition definition() {
        return definition;
    }
}
