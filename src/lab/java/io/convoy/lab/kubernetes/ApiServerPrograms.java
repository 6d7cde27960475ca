package io.convoy.lab.kubernetes;

import io.convoy.lab.files.Installation;
import io.convoy.lab.files.LabException;
import io.convoy.lab.software.LabHome;
import java.nio.file.Files;
import java.nio.file.Path;

/** The paths of the kube-apiserver and etcd binaries that {@code k8s/api-server/install} installs. */
record ApiServerPrograms(Path etcd, Path apiServer) {

    private static final String VERSION = "1.34";

    /** Locates the binaries, or throws an exception that explains how to install them. */
    static ApiServerPrograms find() {
        Path directory =
                LabHome.userCache().resolve("convoy").resolve("api-server").resolve(VERSION);
        ApiServerPrograms programs =
                new ApiServerPrograms(directory.resolve("etcd"), directory.resolve("kube-apiserver"));
        if (!Files.isExecutable(programs.etcd()) || !Files.isExecutable(programs.apiServer())) {
            throw new LabException("There is no Kubernetes API server in " + directory + ": run "
                    + Installation.resolve("k8s", "api-server", "install") + ", which takes one from conda-forge");
        }
        return programs;
    }
}
