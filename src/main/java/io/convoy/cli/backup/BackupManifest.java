package io.convoy.cli.backup;

import java.util.List;
import java.util.Optional;

/**
 * Describes the database in a backup. Later releases must be able to read this record as it is stored.
 *
 * @param takenAt the time of the snapshot by the database's clock, in ISO-8601
 * @param migrations the migrations that had been applied, in their order
 * @param beforeData the statements that create functions, sequences and tables
 * @param tables the quoted names of the tables; each has one entry in the archive
 * @param afterData the statements that create constraints, indexes and triggers, and that position the sequences
 */
record BackupManifest(
        int format,
        String takenAt,
        List<Migration> migrations,
        List<String> beforeData,
        List<String> tables,
        List<String> afterData) {

    static final int FORMAT = 1;

    /** A row of Flyway's history. The script is a file, with or without its directory, or the name of a class for a migration in Java. */
    record Migration(String version, String script) {

        private boolean isSql() {
            return script.endsWith(".sql");
        }

        private boolean isInThisRelease() {
            String resource = isSql()
                    ? "db/migration/" + script.substring(script.lastIndexOf('/') + 1)
                    : script.replace('.', '/') + ".class";
            return BackupManifest.class.getClassLoader().getResource(resource) != null;
        }
    }

    BackupManifest {
        migrations = List.copyOf(migrations);
        beforeData = List.copyOf(beforeData);
        tables = List.copyOf(tables);
        afterData = List.copyOf(afterData);
    }

    /**
     * Finds a Flyway migration of the backup that this release lacks, which shows that a newer release wrote the
     * backup. A missing Java migration is ignored if this release knows a later migration of the backup, because it may
     * only have been renamed.
     */
    Optional<Migration> findUnknownMigration() {
        for (int index = 0; index < migrations.size(); index++) {
            Migration migration = migrations.get(index);
            boolean precedesKnownMigration =
                    migrations.stream().skip(index + 1L).anyMatch(Migration::isInThisRelease);
            if (!migration.isInThisRelease() && (migration.isSql() || !precedesKnownMigration)) {
                return Optional.of(migration);
            }
        }
        return Optional.empty();
    }
}
