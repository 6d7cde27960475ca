package io.convoy.lab.software;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.context.Runtimes;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabFiles;
import io.convoy.lab.files.PathLocks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.eclipse.aether.util.filter.DependencyFilterUtils;
import org.jboss.logging.Logger;

/**
 * Resolves a server's jars with the user's own Maven repository and settings. The list of jars is cached on disk, so
 * only the first start of a version uses Maven.
 */
public final class ServerJarResolver {

    private static final Logger LOG = Logger.getLogger(ServerJarResolver.class);

    private final LabHome home;

    public ServerJarResolver(LabHome home) {
        this.home = home;
    }

    /** Returns a server's jars, and throws {@link LabException} if Maven cannot resolve them. */
    public ServerJars resolveJars(ServerArtifact artifact) {
        Path cacheFile = home.classPathFileOf(artifact);
        return PathLocks.withLock(cacheFile, () -> readCachedOrResolve(artifact, cacheFile));
    }

    private static ServerJars readCachedOrResolve(ServerArtifact artifact, Path cacheFile) {
        ServerJars cachedJars = readCachedJars(artifact, cacheFile);
        if (cachedJars.allPresent()) {
            return cachedJars;
        }
        ServerJars resolvedJars = resolveWithMaven(artifact);
        LabFiles.writeAtomically(
                cacheFile,
                String.join(
                        "\n", resolvedJars.jars().stream().map(Path::toString).toList()));
        return resolvedJars;
    }

    private static ServerJars readCachedJars(ServerArtifact artifact, Path cacheFile) {
        try {
            List<String> lines = Files.exists(cacheFile) ? Files.readAllLines(cacheFile) : List.of();
            return new ServerJars(artifact, lines.stream().map(Path::of).toList());
        } catch (IOException e) {
            throw new UncheckedIOException("Could not read " + cacheFile, e);
        }
    }

    private static ServerJars resolveWithMaven(ServerArtifact artifact) {
        LOG.infof("Fetching the jars of %s through Maven", artifact);
        ContextOverrides overrides =
                ContextOverrides.create().withUserSettings(true).build();
        try (Context maven = Runtimes.INSTANCE.getRuntime().create(overrides)) {
            CollectRequest collectRequest = new CollectRequest()
                    .setRoot(new Dependency(new DefaultArtifact(artifact.toString()), "runtime"))
                    .setRepositories(maven.remoteRepositories());
            artifact.extraDependencies()
                    .forEach(dependency ->
                            collectRequest.addDependency(new Dependency(new DefaultArtifact(dependency), "runtime")));
            DependencyRequest request =
                    new DependencyRequest(collectRequest, DependencyFilterUtils.classpathFilter("runtime", "compile"));
            List<Path> jars = maven
                    .repositorySystem()
                    .resolveDependencies(maven.repositorySystemSession(), request)
                    .getArtifactResults()
                    .stream()
                    .map(result -> result.getArtifact().getFile().toPath())
                    .toList();
            return new ServerJars(artifact, jars);
        } catch (DependencyResolutionException e) {
            throw new LabException("Maven could not resolve " + artifact + ": " + e.getMessage(), e);
        }
    }
}
