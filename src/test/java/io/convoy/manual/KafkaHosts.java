package io.convoy.manual;

/**
 * Controls the simulated hosts of brokers and ZooKeeper servers. Each host is a directory that {@code
 * src/test/manual/kafka/service} manages.
 */
record KafkaHosts(OperatorShell shell) {

    /**
     * Copies a file that {@code convoy orders --write} has written to a host.
     *
     * @param sourcePath its path below {@code new-nodes}
     * @param hostPath its path on the host
     */
    void installFile(String host, String sourcePath, String hostPath) {
        shell.run("install -D -m 600 new-nodes/" + sourcePath + " \"$TEST_ROOT/hosts/" + host + "/" + hostPath + "\"");
    }

    void start(String host) {
        runServiceScript("start", host);
    }

    /** Stops the host's process, and waits until it has exited. */
    void stop(String host) {
        runServiceScript("stop", host);
    }

    void wipe(String host) {
        runServiceScript("wipe", host);
    }

    private void runServiceScript(String verb, String host) {
        shell.run("\"$TEST_SCRIPTS/kafka/service\" " + verb + " " + host);
    }
}
