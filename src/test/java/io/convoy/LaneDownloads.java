package io.convoy;

import io.convoy.cli.DemoDownloads;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.software.LabHome;
import io.convoy.lab.software.ServerArtifact;
import io.convoy.lab.software.ServerJarResolver;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Downloads the lab's servers for the lanes of {@code .ci/full}, which run without a network. */
public final class LaneDownloads {

    private LaneDownloads() {}

    public static void main(String... arguments) throws IOException {
        DemoDownloads.main();
        Stream.of(
                        ServerArtifact.forCassandra(LabCluster.VERSION_4_0),
                        ServerArtifact.forCassandra("4.1.10"),
                        ServerArtifact.forKafka("2.8.2"),
                        ServerArtifact.forKafka(ServerArtifact.LAST_KAFKA_WITH_ZOOKEEPER),
                        ServerArtifact.forMirrorMaker(KafkaLayout.DEFAULT_VERSION))
                .forEach(new ServerJarResolver(LabHome.standard())::resolveJars);
        if (List.of(arguments).contains("--release")) {
            Keycloak.download();
        }
    }
}
