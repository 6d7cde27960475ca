package io.convoy.lab.nodes;

import io.convoy.lab.servers.ServerKind;
import io.convoy.lab.software.LabHome;
import io.convoy.lab.software.LauncherJar;
import io.convoy.lab.software.PortMapping;
import io.convoy.lab.software.ServerJarResolver;
import io.convoy.lab.software.ServerJars;
import io.convoy.lab.software.ServerJava;
import io.convoy.lab.software.ServerSoftware;
import java.util.Optional;

/** One version of one kind of lab server, such as Cassandra 5.0.9. */
record ServerRelease(ServerKind kind, String version) {

    /**
     * Fetches the server's jars and creates its JVM class data sharing archive, unless they are cached. The first call
     * can take a minute.
     */
    ServerSoftware prepareSoftware(LabHome home) {
        int javaVersion = kind.javaVersionOf(version);
        ServerJars jars = new ServerJarResolver(home)
                .resolveJars(kind.artifactOf(version))
                .prepend(LauncherJar.findOrCreate(home, kind.launcherClass(), javaVersion));
        ServerSoftware withoutArchive = new ServerSoftware(jars, ServerJava.find(javaVersion), Optional.empty());
        if (javaVersion < ServerJava.DEFAULT_VERSION || PortMapping.isActive()) {
            // Java 8 and 11 cannot write an archive at exit, and neither can a JVM with an agent.
            return withoutArchive;
        }
        return new ServerSoftware(
                jars, withoutArchive.java(), new ClassArchive(home, kind).findOrCreate(withoutArchive));
    }

    @Override
    public String toString() {
        return kind.displayName() + " " + version;
    }
}
