package io.convoy.provision;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The settings of the provisioners, which create and delete nodes. */
@ConfigMapping(prefix = "convoy.provision")
public interface ProvisionSettings {

    /** The provisioner of clusters that name none: {@code manual}, {@code command} or a named one. */
    @WithDefault("manual")
    String adapter();

    /** The program of the command adapter with its fixed arguments. */
    Optional<List<String>> command();

    /** The provisioning programs, by name. */
    Map<String, NamedProvisioner> provisioners();

    /** A provisioning program that clusters select by name. */
    interface NamedProvisioner {

        /** The program with its fixed arguments. */
        Optional<List<String>> command();

        /**
         * The program's entire environment. {@code NAME} passes on a variable of the server, and {@code NAME=value}
         * sets one.
         */
        Optional<List<String>> environment();

        /** The timeout for one call. The default is {@link ProvisionSettings#commandTimeout}. */
        Optional<Duration> timeout();
    }

    /** The timeout for one call of a provisioning program. */
    @WithDefault("30s")
    Duration commandTimeout();

    /** The timeout with which the manual provisioner connects to a node's port. */
    @WithDefault("2s")
    Duration connectTimeout();

    /** The interval at which a step polls the provisioner for the state of its nodes. */
    @WithDefault("2s")
    Duration askAgain();
}
