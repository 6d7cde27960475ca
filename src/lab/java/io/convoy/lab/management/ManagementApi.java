package io.convoy.lab.management;

import java.util.Map;

/**
 * The K8ssandra Management API of one lab pod. The API starts first; the pod's Cassandra node starts only when
 * cass-operator requests that through the API.
 */
public interface ManagementApi extends AutoCloseable {

    int PORT = 8080;

    boolean isListening();

    boolean isStartRequested();

    /** Returns the settings that the pod's Cassandra node needs for this API. */
    Map<String, String> nodeSettings();

    @Override
    void close();
}
