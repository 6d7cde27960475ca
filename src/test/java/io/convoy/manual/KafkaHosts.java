package io.convoy.manual;

/** The machines of brokers and ZooKeeper servers: directories that {@code src/test/manual/kafka/service} runs. */
record KafkaHosts(OperatorShell shell) {

    /**
     * Copies a file that {@code convoy orders --write} has written.
     *
     * @param written its path below {@code new-nodes}
     * @param installed its path on the host
     */
    void install(String host, String written, String installed) {
        shell.run("install -D -m 600 new-nodes/" + written + " \"$TEST_ROOT/hosts/" + host + "/" + installed + "\"");
    }

    void start(String host) {
        service("start", host);
    }

    /** Returns when the process has ended. */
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
