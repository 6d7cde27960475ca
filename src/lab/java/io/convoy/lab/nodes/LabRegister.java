package io.convoy.lab.nodes;

import io.convoy.base.Digest;
import io.convoy.lab.files.RecordedProcess;
import io.convoy.lab.files.StoredFile;
import io.convoy.lab.software.LabHome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Records the directories of owned labs, so that the next owner of any lab can find the nodes that a killed owner left
 * running.
 */
final class LabRegister {

    private static final Logger LOG = Logger.getLogger(LabRegister.class);

    private final LabHome home;

    LabRegister(LabHome home) {
        this.home = home;
    }

    void add(LabDirectory directory) {
        StoredFile.replace(entry(directory), directory.root().toString());
    }

    void remove(LabDirectory directory) {
        StoredFile.deleteTree(entry(directory));
    }

    /** Kills the nodes of every lab whose owner is dead. A lab that never had an owner is left alone. */
    void sweep() {
        for (Path entry : entries()) {
            StoredFile.read(entry).map(Path::of).map(LabDirectory::new).ifPresent(this::sweep);
        }
    }

    private void sweep(LabDirectory directory) {
        boolean abandoned = StoredFile.read(directory.owner(), RecordedProcess.class)
                .filter(owner -> !owner.isAlive())
                .isPresent();
        if (abandoned) {
            LOG.infof("The owner of the lab in %s is dead; killing its nodes", directory.root());
            Lab.endNodes(directory);
            StoredFile.deleteTree(directory.owner());
            remove(directory);
        }
    }

    private Path entry(LabDirectory directory) {
        return home.register().resolve(Digest.of(directory.root().toString()).brief());
    }

    private List<Path> entries() {
        if (!Files.isDirectory(home.register())) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(home.register())) {
            return entries.filter(path -> !path.getFileName().toString().startsWith("."))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
