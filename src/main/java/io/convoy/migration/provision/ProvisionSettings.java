package io.convoy.migration.provision;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The settings of the provisioners, which create and delete nodes. */
@ConfigMapping(prefix = "convoy.provision")
public interface ProvisionSettings {

    /**
     * The default provisioner, for clusters whose inventory entry names none. It is {@code manual} (an operator creates
     * the nodes), {@code command} (the program in {@code convoy.provision.command}) or the name of another configured
     * provisioner.
     */
    @WithDefault("manual")
    String adapter();

    /**
     * The executable and fixed arguments of the external program that the provisioner named {@code command} runs to
     * create and delete nodes.
     */
    Optional<List<String>> command();

    /**
     * The external programs that create and delete nodes, keyed by the name with which a cluster's inventory entry
     * selects one.
     */
    Map<String, NamedProvisioner> provisioners();

    /** A provisioning program that clusters select by name. */
    interface NamedProvisioner {

        /** The program with its fixed arguments. */
        Optional<List<String>> command();

        /**
         * The complete list of the provisioning program's environment variables. {@code NAME} passes on a variable of
         * the Convoy server, and {@code NAME=value} sets one.
         */
        Optional<List<String>> environment();

        /** The timeout for one call. The default is {@code convoy.provision.command-timeout}. */
        Optional<Duration> timeout();

        /** Whether the program knows the verb {@code probe}, which tests connections between machines. */
        Optional<Boolean> probe();

        /** Whether the program knows the verb {@code seeds}, which updates a Cassandra node's seeds. */
        Optional<Boolean> seeds();
    }

    /** The timeout for one call of a provisioning program. */
    @WithDefault("30s")
    Duration commandTimeout();

    /**
     * The timeout for connecting to a node's port, which is how Convoy checks whether a node that an operator
     * provisions by hand is running.
     */
    @WithDefault("2s")
    Duration connectTimeout();

    /** The interval at which a step polls the provisioner for the state of its nodes. */
    @WithDefault("2s")
    Duration askAgain();
}
