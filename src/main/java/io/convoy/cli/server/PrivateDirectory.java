package io.convoy.cli.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Creates directories that only the current user can access. An existing directory that another user owns or can write
 * to is rejected.
 */
final class PrivateDirectory {

    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");

    private PrivateDirectory() {}

    /** Creates the directory if it is missing, and removes all permissions of other users. */
    static void createOrRestrict(Path directory) throws IOException {
        FileAttribute<?> ownerOnly = PosixFilePermissions.asFileAttribute(OWNER_ONLY);
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory, ownerOnly);
        }
        requireOwnedByCurrentUser(directory);
        requireNotWritableByOthers(directory);
        restrictToOwner(directory);
    }

    static void restrictToOwner(Path directory) throws IOException {
        Files.setPosixFilePermissions(directory, OWNER_ONLY);
    }

    private static void requireOwnedByCurrentUser(Path directory) throws IOException {
        // The owner of a newly created file is the most reliable way to identify this process's user.
        Path probeFile = Files.createTempFile("convoy", "");
        try {
            if (!Files.getOwner(directory).equals(Files.getOwner(probeFile))) {
                throw new IllegalStateException(directory + " belongs to "
                        + Files.getOwner(directory).getName()
                        + ", not to the user who runs Convoy: run it as that user,"
                        + " or choose another CONVOY_HOME");
            }
        } finally {
            Files.delete(probeFile);
        }
    }

    private static void requireNotWritableByOthers(Path directory) throws IOException {
        if (isWritableByOthers(directory)) {
            throw new IllegalStateException("Other users can write to " + directory
                    + ", so its files may be theirs: check them, then run chmod 700 " + directory
                    + ", or choose another CONVOY_HOME");
        }
    }

    static boolean isWritableByOthers(Path directory) throws IOException {
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(directory);
        return permissions.contains(PosixFilePermission.GROUP_WRITE)
                || permissions.contains(PosixFilePermission.OTHERS_WRITE);
    }
}
