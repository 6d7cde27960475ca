package io.convoy.lab.management;

import java.util.Map;

/** The Management API of one pod. It runs before Cassandra does, which starts only when cass-operator asks for it. */
public interface ManagementApi extends AutoCloseable {

    int PORT = 8080;

    boolean isListening();

    boolean isStartRequested();

    /** Returns the settings that the pod's Cassandra node needs for this API. */
    Map<String, String> nodeSettings();

    @Override
    void close();
}
