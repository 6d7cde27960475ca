package io.convoy.lab.nodes;

import io.smallrye.config.ConfigMapping;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Configures the local test servers (the lab) that a Convoy server starts and stops when {@code
 * convoy.provision.adapter=lab}.
 */
@ConfigMapping(prefix = "convoy.lab")
public interface LabSettings {

    /** The root directory of the local test servers, as passed to {@code Lab.open} by the process that owns them. */
    Optional<Path> directory();
}
