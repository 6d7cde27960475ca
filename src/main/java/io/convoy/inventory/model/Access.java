package io.convoy.inventory.model;

import io.convoy.base.SecretReference;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How Convoy reaches a cluster.
 *
 * @param contactPoints CQL addresses, or bootstrap servers
 * @param credentials where {@code user:password} is to be found
 * @param security how a Kafka cluster is spoken to; empty where nobody has said, and for all others
 * @param route how the nodes of a Cassandra cluster are reached
 * @param kubernetes where an operator's resource describes a Cassandra cluster; empty where none does
 * @param reaper the tool that repairs a Cassandra cluster by a schedule
 */
public record Access(
        List<Endpoint> contactPoints,
        Optional<SecretReference> credentials,
        Optional<Jmx> jmx,
        Optional<KafkaSecurity> security,
        Route route,
        Optional<KubernetesAccess> kubernetes,
        Optional<Reaper> reaper) {

    public Access {
        contactPoints = List.copyOf(contactPoints);
    }

    /** One without Reaper. */
    public Access(
            List<Endpoint> contactPoints,
            Optional<SecretReference> credentials,
            Optional<Jmx> jmx,
            Optional<KafkaSecurity> security,
            Route route,
            Optional<KubernetesAccess> kubernetes) {
        this(contactPoints, credentials, jmx, security, route, kubernetes, Optional.empty());
    }

    /** One that is not on Kubernetes. */
    public Access(
            List<Endpoint> contactPoints,
            Optional<SecretReference> credentials,
            Optional<Jmx> jmx,
            Optional<KafkaSecurity> security,
            Route route) {
        this(contactPoints, credentials, jmx, security, route, Optional.empty());
    }

    /** One of which nothing is said that only Cassandra needs. */
    public Access(
            List<Endpoint> contactPoints,
            Optional<SecretReference> credentials,
            Optional<Jmx> jmx,
            Optional<KafkaSecurity> security) {
        this(contactPoints, credentials, jmx, security, Route.PLAIN);
    }

    /** An unencrypted one. */
    public Access(List<Endpoint> contactPoints, Optional<SecretReference> credentials, Optional<Jmx> jmx) {
        this(contactPoints, credentials, jmx, Optional.empty());
    }

    /** All that is sent to the cluster to be let in. */
    public Stream<SecretReference> logins() {
        return Stream.concat(credentials.stream(), jmx.flatMap(Jmx::credentials).stream());
    }

    /**
     * Where Reaper's API is.
     *
     * @param url without a slash at its end
     */
    public record Reaper(String url, Optional<SecretReference> credentials) {

        private static final Pattern FORM = Pattern.compile("https?://[A-Za-z0-9.:\\[\\]-]+(/[A-Za-z0-9._/-]*)?");

        public Reaper {
            url = url.strip().replaceAll("/+$", "");
            if (!FORM.matcher(url).matches()) {
                throw new IllegalArgumentException(
                        "Reaper's address is a URL such as http://reaper.example.com:8080, without user or password");
            }
        }

        public String host() {
            return url.replaceFirst("https?://", "").replaceFirst("(:\\d*)?(/.*)?$", "");
        }
    }

    /**
     * JMX of every node, on one port.
     *
     * @param tls how it is encrypted; the stores of {@link Route#tls} serve where it names none
     * @param command the name of a command of the server's configuration that connects to it; empty where Convoy does so itself
     */
    public record Jmx(
            int port, Optional<SecretReference> credentials, Optional<Route.Tls> tls, Optional<String> command) {

        public static final int DEFAULT_PORT = 7199;

        public Jmx {
            Endpoint.port(port);
            command.ifPresent(Words::word);
        }

        public Jmx(int port, Optional<SecretReference> credentials) {
            this(port, credentials, Optional.empty(), Optional.empty());
        }
    }
}
