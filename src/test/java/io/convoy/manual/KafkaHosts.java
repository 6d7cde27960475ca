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
    void install(String host, String written, String installed) {
        shell.run("install -D -m 600 new-nodes/" + written + " \"$TEST_ROOT/hosts/" + host + "/" + installed + "\"");
    }

    void start(String host) {
        service("start", host);
    }

    /** Stops the host's process, and waits until it has exited. */
    void stop(String host) {
        service("stop", host);
    }

    void wipe(String host) {
        service("wipe", host);
    }

    private void service(String verb, String host) {
        shell.run("\"$TEST_SCRIPTS/kafka/service\" " + verb + " " + host);
    }
}
