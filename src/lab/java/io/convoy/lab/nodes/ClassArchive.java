package io.convoy.lab.nodes;

import io.convoy.base.Digest;
import io.convoy.lab.files.FileGuard;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LoopbackAddresses;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.files.NodeDirectory;
import io.convoy.lab.files.Pause;
import io.convoy.lab.files.StoredFile;
import io.convoy.lab.servers.ServerKind;
import io.convoy.lab.servers.ServerLook;
import io.convoy.lab.software.LabHome;
import io.convoy.lab.software.ServerSoftware;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Creates a class data sharing (CDS) archive for a server by running one node briefly. There is one archive per set of
 * jars and Java version. Without an archive, the lab's nodes only start more slowly.
 */
final class ClassArchive {

    private static final Logger LOG = Logger.getLogger(ClassArchive.class);
    private static final Duration START_LIMIT = Duration.ofMinutes(5);
    private static final Duration END_LIMIT = Duration.ofMinutes(2);

    private final LabHome home;
    private final ServerKind kind;

    ClassArchive(LabHome home, ServerKind kind) {
        this.home = home;
        this.kind = kind;
    }

    /**
     * Returns the archive, creating it on first use. The result is empty if this kind of server does not benefit from
     * one or if creation failed.
     */
    Optional<Path> of(ServerSoftware software) {
        Path archive = home.classArchives().resolve(name(software) + ".jsa");
        FileGuard.holding(archive, () -> makeUnlessTried(software, archive));
        return Optional.of(archive).filter(Files::exists);
    }

    private void makeUnlessTried(ServerSoftware software, Path archive) {
        if (!Files.exists(archive) && !Files.exists(failure(archive))) {
            make(software, archive);
        }
    }

    private static String name(ServerSoftware software) {
        Digest key = Digest.of(
                software.jars().fingerprint() + " " + software.java() + " " + System.getProperty("java.vm.version"));
        return software.jars().artifact().fileName() + "-" + key.brief();
    }

    /** Returns the path of the file that marks a failed creation, so that later starts do not try again. */
    private static Path failure(Path archive) {
        return archive.resolveSibling(archive.getFileName() + ".failed");
    }

    private void make(ServerSoftware software, Path archive) {
        NodeDirectory directory = new NodeDirectory(archive.resolveSibling(archive.getFileName() + ".run"));
        ServerProcess process = new ServerProcess(directory);
        Path draft = archive.resolveSibling(archive.getFileName() + ".draft");
        try {
            // An earlier attempt may have been killed and left its process and files behind.
            process.kill();
            directory.delete();
            Optional<NodeDescription> node = alone(software);
            if (node.isPresent()) {
                run(software, node.get(), directory, draft);
                Files.move(draft, archive, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (LabException | IOException e) {
            LOG.warnf(
                    e,
                    "No class archive for %s: nodes start without, more slowly",
                    software.jars().artifact());
            StoredFile.replace(failure(archive), String.valueOf(e.getMessage()));
        } finally {
            process.kill();
        }
        directory.delete();
    }

    /** Describes a single-node cluster, or returns empty if this kind of server does not benefit from an archive. */
    private Optional<NodeDescription> alone(ServerSoftware software) {
        String address = LoopbackAddresses.anyFree(kind.ports());
        return kind.alone(address)
                .map(settings -> new NodeDescription(
                        "archive",
                        "node",
                        "dc",
                        "rack",
                        address,
                        kind.software(),
                        software.jars().artifact().version(),
                        settings));
    }

    private void run(ServerSoftware software, NodeDescription node, NodeDirectory directory, Path draft) {
        LOG.infof(
                "Archiving the classes of %s for faster starts", software.jars().artifact());
        ServerProcess process = new ServerProcess(directory);
        directory.create();
        process.start(kind.command(node, directory, software, ServerSoftware.archivingInto(draft)), 1);
        ServerLook look = kind.look(node);
        long deadline = System.nanoTime() + START_LIMIT.toNanos();
        while (!look.isReady()) {
            if (System.nanoTime() > deadline || !process.isAlive()) {
                throw new LabException("The node did not come up: " + directory.lastWords());
            }
            Pause.millis(200);
        }
        process.terminate();
        if (!process.endsWithin(END_LIMIT) || !Files.exists(draft)) {
            throw new LabException("The node left no archive: " + directory.lastWords());
        }
    }
}
