package io.convoy.migration.execution.scheduler;

import io.convoy.common.database.DatabaseFailure;
import io.convoy.common.database.DatabaseOutageReporter;
import io.convoy.migration.execution.triggers.AdmissionDue;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ManagedContext;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.logging.Logger;

/**
 * Fires {@link AdmissionDue}, the event that requests a check of which runs may start now, on a dedicated thread. All
 * requests that arrive during one check result in a single further check.
 */
@ApplicationScoped
class AdmissionNotifier {

    private static final Logger LOG = Logger.getLogger(AdmissionNotifier.class);

    private final Event<AdmissionDue> event;
    private final DatabaseOutageReporter outages;
    private final AtomicBoolean isRequested = new AtomicBoolean();
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(task -> new Thread(task, "admission-notifier"));

    AdmissionNotifier(Event<AdmissionDue> event, DatabaseOutageReporter outages) {
        this.event = event;
        this.outages = outages;
    }

    void requestCheck() {
        if (!isRequested.getAndSet(true)) {
            thread.execute(this::fire);
        }
    }

    void stop(@Observes ShutdownEvent shutdown) {
        thread.shutdown();
    }

    private void fire() {
        isRequested.set(false);
        ManagedContext context = Arc.container().requestContext();
        context.activate();
        try {
            event.fire(new AdmissionDue());
        } catch (RuntimeException e) {
            if (thread.isShutdown()) {
                LOG.debug("Admission was cut off by the shutdown", e);
                return;
            }
            DatabaseFailure.findIn(e)
                    .ifPresentOrElse(
                            outages::recordFailure,
                            () -> LOG.warnf(
                                    e,
                                    "Admission could not be triggered immediately; its next"
                                            + " cycle will do the work"));
        } finally {
            context.terminate();
        }
    }
}
