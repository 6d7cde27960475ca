package io.convoy.database;

import java.util.List;

/** Reports the unreadable rows in a feature's tables. Each feature that stores rows has one implementation. */
public interface UnreadableRowSource {

    /** Returns the rows that cannot be read. The query runs in the caller's transaction. */
    List<Unreadable> findUnreadableRows();
}
