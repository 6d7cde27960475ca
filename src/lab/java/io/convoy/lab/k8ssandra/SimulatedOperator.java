package io.convoy.lab.k8ssandra;

/** The two Kubernetes operators that the lab simulates. */
enum SimulatedOperator {
    K8SSANDRA("k8ssandra-operator", "1.30.2"),
    CASS("cass-operator", "1.28.1");

    /** The namespace in which both operators are installed, in both Kubernetes clusters. */
    static final String NAMESPACE = "k8ssandra-operator";

    private final String label;
    private final String version;

    SimulatedOperator(String label, String version) {
        this.label = label;
        this.version = version;
    }

    /** Returns the value of the {@code app.kubernetes.io/name} label, which is independent of the Deployment's name. */
    String label() {
        return label;
    }

    String version() {
        return version;
    }
}
