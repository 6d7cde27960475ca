package io.convoy.common.database;

import io.quarkus.runtime.ShutdownEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import java.util.concurrent.ExecutorService;

/**
 * Creates {@link KeyedTasks} for components that check many objects, such as clusters, every few seconds. A Quartz job
 * only submits one task per object, so a check that hangs does not delay the others.
 */
@ApplicationScoped
public class KeyedTasksFactory {

    private final ExecutorService executor;
    private final Event<DatabaseFailure> failureEvents;
    private volatile boolean isStopping;

    KeyedTasksFactory(ExecutorService executor, Event<DatabaseFailure> failureEvents) {
        this.executor = executor;
        this.failureEvents = failureEvents;
    }

    /**
     * Creates a group of tasks of one kind, which run on the server's executor.
     *
     * @param description names the task in log messages, where the key is appended to it
     */
    public <K> KeyedTasks<K> create(String description) {
        return new KeyedTasks<>(description, executor, failureEvents::fire, () -> isStopping);
    }

    void onShutdown(@Observes ShutdownEvent event) {
        isStopping = true;
    }
}
