package io.convoy.migration.nodestatus;

import io.smallrye.mutiny.subscription.UniEmitter;

/** A callback that waits for a cluster's status to change. It is called once and must not block the calling thread. */
public interface StatusListener {

    /** Returns a listener that completes the emitter. */
    static StatusListener of(UniEmitter<? super ClusterStatus> emitter) {
        return new StatusListener() {
            @Override
            public void onStatus(ClusterStatus status) {
                emitter.complete(status);
            }

            @Override
            public void onFailure(Throwable cause) {
                emitter.fail(cause);
            }
        };
    }

    void onStatus(ClusterStatus status);

    /** Reports that the status cannot be determined at present. */
    void onFailure(Throwable cause);
}
