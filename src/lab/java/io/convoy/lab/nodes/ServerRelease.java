package io.convoy.lab.nodes;

import io.convoy.lab.servers.ServerKind;
import io.convoy.lab.software.LabHome;
import io.convoy.lab.software.LauncherJar;
import io.convoy.lab.software.ServerJars;
import io.convoy.lab.software.ServerJava;
import io.convoy.lab.software.ServerLibrary;
import io.convoy.lab.software.ServerSoftware;
import java.util.Optional;

/** One version of one kind of lab server, such as Cassandra 5.0.9. */
record ServerRelease(ServerKind kind, String version) {

    /** Fetches the jars and creates the class archive unless they are cached. The first call can take a minute. */
    ServerSoftware prepare(LabHome home) {
        ServerJars jars =
                new ServerLibrary(home).jars(kind.artifact(version)).after(LauncherJar.in(home, kind.launcher()));
        ServerSoftware plain = new ServerSoftware(jars, ServerJava.find(), Optional.empty());
        return new ServerSoftware(jars, plain.java(), new ClassArchive(home, kind).of(plain));
    }

    @Override
    public String toString() {
        return kind.title() + " " + version;
    }
}
