package io.convoy.lab.kubernetes;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Holds the two Kubernetes API servers of a test JVM. They start on first use and stop with the JVM. */
public final class TestKubernetes {

    private static @Nullable KubernetesLab lab;

    private TestKubernetes() {}

    public static synchronized KubernetesLab lab() {
        KubernetesLab runningLab = lab;
        if (runningLab == null) {
            runningLab = KubernetesLab.start(Path.of("target", "kubernetes"));
            lab = runningLab;
        }
        return runningLab;
    }
}
