package io.convoy.database;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import java.util.concurrent.ExecutorService;

/**
 * Creates {@link KeyedTasks} for components that check many objects every few seconds. Quartz triggers the checks, and
 * the tasks execute them.
 */
@ApplicationScoped
public class BackgroundWork {

    private final ExecutorService threads;
    private final Event<DatabaseTrouble> troubles;

    BackgroundWork(ExecutorService threads, Event<DatabaseTrouble> troubles) {
        this.threads = threads;
        this.troubles = troubles;
    }

    /**
     * Creates a group of tasks of one kind, which run on the server's executor.
     *
     * @param description names the task in log messages, where the key is appended to it
     */
    public <K> KeyedTasks<K> tasks(String work) {
        return new KeyedTasks<>(work, threads, troubles::fire);
    }
}
