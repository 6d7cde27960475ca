package io.convoy.lab.k8ssandra;

/** The two programs that the lab plays. */
enum Operator {
    K8SSANDRA("k8ssandra-operator", "1.30.2"),
    CASS("cass-operator", "1.28.1");

    /** Where both are installed, on either side. */
    static final String NAMESPACE = "k8ssandra-operator";

    private final String label;
    private final String version;

    Operator(String label, String version) {
        this.label = label;
        this.version = version;
    }

    /** What {@code app.kubernetes.io/name} says, whatever the deployment is called. */
    String label() {
        return label;
    }

    String version() {
        return version;
    }
}
