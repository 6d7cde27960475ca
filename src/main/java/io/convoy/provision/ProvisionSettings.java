package io.convoy.provision;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Who makes nodes come up and go away. */
@ConfigMapping(prefix = "convoy.provision")
public interface ProvisionSettings {

    /** The provisioner of clusters that name none: {@code manual}, {@code command} or a named one. */
    @WithDefault("manual")
    String adapter();

    /** The program of the command adapter with its fixed arguments. */
    Optional<List<String>> command();

    /** The named provisioners. */
    Map<String, Named> provisioners();

    /** A program that clusters choose by its name. */
    interface Named {

        /** The program with its fixed arguments. */
        Optional<List<String>> command();

        /** The program's whole environment: {@code NAME} passes a variable of the server on, {@code NAME=value} sets one. */
        Optional<List<String>> environment();

        /** How long one call may take; {@link ProvisionSettings#commandTimeout} where empty. */
        Optional<Duration> timeout();
    }

    /** How long one call of the command may take. */
    @WithDefault("30s")
    Duration commandTimeout();

    /** How long the manual adapter tries to connect to a node's port. */
    @WithDefault("2s")
    Duration connectTimeout();

    /** How often a step asks again whether its nodes are there. */
    @WithDefault("2s")
    Duration askAgain();
}
