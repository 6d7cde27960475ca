package io.convoy.cli.backup;

import java.util.List;
import java.util.Optional;

/**
 * Describes the database in a backup. Later releases must be able to read this record as it is stored.
 *
 * @param takenAt the time of the snapshot by the database's clock, in ISO-8601
 * @param migrations the Flyway migrations that had been applied, in their order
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

    /** A row of Flyway's history. {@code script} is the name or path of an SQL file, or the name of a Java class. */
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
     * Finds a Flyway migration that is in the backup but not in this release, which shows that a newer release wrote
     * the backup. An unknown Java migration that is followed by a known migration is ignored, because its class may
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
