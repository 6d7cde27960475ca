package io.convoy.lab.kubernetes;

import io.convoy.lab.files.Installation;
import io.convoy.lab.files.LabException;
import io.convoy.lab.software.LabHome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The paths of the binaries that {@code k8s/api-server/install} installs. */
record ApiServerBinaries(Path etcd, Path apiServer, Path controllerManager) {

    private static final String VERSION = "1.34";

    /** Locates the binaries, or throws an exception that explains how to install them. */
    static ApiServerBinaries find() {
        Path directory =
                LabHome.userCache().resolve("convoy").resolve("api-server").resolve(VERSION);
        ApiServerBinaries binaries = new ApiServerBinaries(
                directory.resolve("etcd"),
                directory.resolve("kube-apiserver"),
                directory.resolve("kube-controller-manager"));
        if (!Stream.of(binaries.etcd(), binaries.apiServer(), binaries.controllerManager())
                .allMatch(Files::isExecutable)) {
            throw new LabException("There is no Kubernetes API server with a controller manager in " + directory
                    + ": run " + Installation.resolve("k8s", "api-server", "install")
                    + ", which takes one from conda-forge");
        }
        return binaries;
    }
}
