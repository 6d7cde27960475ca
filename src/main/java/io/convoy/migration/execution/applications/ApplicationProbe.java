package io.convoy.migration.execution.applications;

import io.convoy.inventory.applications.Application;
import io.convoy.inventory.applications.ObservedClient;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Shows where each application's clients are at a client gate. An engine that implements it has its gates split by application. */
public interface ApplicationProbe {

    /** Returns whether this probe serves the gate. It is called for the gates of every engine, and does not read the cluster. */
    boolean appliesTo(ClientGate gate, Position position);

    /** Reads the clients, once in every poll. */
    Reading read(ClientGate gate, Position position, StepContext context);

    /** Judges one application. It is called in every poll, also before the answer, so that it can remember what it has seen. */
    interface Judge {

        /** {@code isGoingBack} is true while the application is to return to the origin. */
        Verdict judge(Application application, boolean isGoingBack);
    }

    /**
     * What one poll has read.
     *
     * @param origin the side that the gate asks clients to leave
     * @param remaining the clients that may still use the origin
     * @param pollInterval the longest time until the next reading
     * @param stayingPlace finds where an application stays, if it uses only a part of the cluster that does not move
     */
    record Reading(
            String origin,
            String destination,
            List<ObservedClient> remaining,
            Duration pollInterval,
            Judge judge,
            Function<Application, Optional<String>> stayingPlace) {

        /** Creates the reading of a cluster that moves as a whole. */
        public Reading(
                String origin, String destination, List<ObservedClient> remaining, Duration pollInterval, Judge judge) {
            this(origin, destination, remaining, pollInterval, judge, application -> Optional.empty());
        }
    }

    /** Whether the cluster shows that an application has done what it was asked. */
    record Verdict(Result result, String detail) {

        /** The kinds of verdict. */
        public enum Result {
            PROVEN,
            /** The cluster cannot show it, so the answer counts. The plan's checks of all clients still follow. */
            UNOBSERVABLE,
            /** Convoy needs to watch for longer. */
            WATCHING,
            /** The cluster shows the opposite, or cannot be read. */
            CONTRADICTED;

            public Verdict because(String detail) {
                return new Verdict(this, detail);
            }
        }
    }
}
