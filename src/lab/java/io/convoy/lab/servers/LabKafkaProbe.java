package io.convoy.lab.servers;

import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.files.LabWaits;
import io.convoy.lab.files.LoopbackAddresses;
import io.convoy.lab.files.NodeDescription;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;

/** Checks the state of a Kafka node in the lab over the network. */
record LabKafkaProbe(String address, int port, boolean isBroker) implements ServerProbe {

    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    static LabKafkaProbe of(NodeDescription node) {
        KafkaNodeSettings settings = new KafkaNodeSettings(node.settings());
        return new LabKafkaProbe(node.address(), settings.port(), settings.isBroker());
    }

    /**
     * Returns whether the node's port is open and, for a broker, whether it is registered. A broker opens its port
     * after loading the metadata, but clients find it only once it is registered.
     */
    @Override
    public boolean isReady() {
        return describeStartup().isEmpty()
                && (!isBroker || readBrokerAddresses().contains(address));
    }

    @Override
    public Optional<String> describeStartup() {
        Endpoint endpoint = new Endpoint(address, port);
        return LoopbackAddresses.describeIfNotListening(endpoint);
    }

    /**
     * Returns the addresses of all registered brokers according to whichever broker the admin client asks. The set is
     * empty if none responds.
     */
    Set<String> readBrokerAddresses() {
        Admin admin = new LabKafkaClientFactory(new Endpoint(address, port).toString()).createAdmin(TIMEOUT);
        try {
            return admin.describeCluster().nodes().get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).stream()
                    .map(Node::host)
                    .collect(Collectors.toSet());
        } catch (ExecutionException | TimeoutException e) {
            return Set.of();
        } catch (InterruptedException e) {
            throw LabWaits.restoreInterruptAndWrap(e);
        } finally {
            admin.close(Duration.ZERO);
        }
    }
}
