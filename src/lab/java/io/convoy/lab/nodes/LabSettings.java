package io.convoy.lab.nodes;

import io.smallrye.config.ConfigMapping;
import java.nio.file.Path;
import java.util.Optional;

/** Configures the lab whose nodes a Convoy server starts and stops when {@code convoy.provision.adapter=lab}. */
@ConfigMapping(prefix = "convoy.lab")
public interface LabSettings {

    /** The lab's root directory, which its owner has opened. */
    Optional<Path> directory();
}
