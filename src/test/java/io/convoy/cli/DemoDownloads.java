package io.convoy.cli;

import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.software.LabHome;
import io.convoy.lab.software.ServerArtifact;
import io.convoy.lab.software.ServerJarResolver;
import java.util.stream.Stream;

/** Downloads the jars of the demo's servers, so that the demo and the default build's moves can run without a network. */
public final class DemoDownloads {

    private DemoDownloads() {}

    public static void main(String... arguments) {
        Stream.of(
                        ServerArtifact.forCassandra(LabCluster.DEFAULT_VERSION),
                        ServerArtifact.forKafka(KafkaLayout.DEFAULT_VERSION),
                        ServerArtifact.forKafkaTools(KafkaLayout.DEFAULT_VERSION))
                .forEach(new ServerJarResolver(LabHome.standard())::resolveJars);
    }
}
