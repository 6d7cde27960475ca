package io.convoy.engine.k8ssandra.planning;

import io.convoy.engine.k8ssandra.client.KubernetesException;
import io.convoy.engine.k8ssandra.client.LoginSecret;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.engine.k8ssandra.model.ResourceReference;
import io.convoy.engine.k8ssandra.planning.KubernetesSnapshot.DatacenterSnapshot;
import io.convoy.engine.k8ssandra.planning.KubernetesSnapshot.Prerequisites;
import io.convoy.engine.k8ssandra.planning.KubernetesSnapshot.SideSnapshot;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import io.convoy.migration.plan.model.KubernetesStep.Place;
import io.convoy.migration.plan.model.KubernetesStep.ResourceCopy;
import io.convoy.migration.plan.review.RingReader;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the resources that the new K8ssandraCluster refers to, plans their copies from the migration's source (old
 * side), and checks with a dry run that the target (new side) accepts the manifest. An instance is used once.
 *
 * <p>Login secrets and the MedusaConfiguration are copied to the control plane. The Secrets and ConfigMaps that the
 * pods use are copied to each data plane. If the source is on machines, all of them must exist on the new side.
 */
final class PrerequisiteReader {

    private static final String TEMPLATE = "the template of target.access.kubernetes";

    private final Optional<PermissionCheck> source;
    private final PermissionCheck target;
    private final KubernetesMigration migration;
    private final RingReader ringReader;
    private final Map<String, ResourceCopy> copies = new LinkedHashMap<>();
    private final Set<Finding> findings = new LinkedHashSet<>();

    PrerequisiteReader(
            Optional<PermissionCheck> source,
            PermissionCheck target,
            KubernetesMigration migration,
            RingReader ringReader) {
        this.ringReader = ringReader;
        this.source = source;
        this.target = target;
        this.migration = migration;
    }

    Prerequisites read(K8ssandraCluster planned, SideSnapshot targetSide) {
        Place home = target.side().home();
        List<Place> oldPlaces = Stream.concat(
                        findOldHome().stream(),
                        migration.sourceDatacenters().stream()
                                .map(datacenter -> datacenter.location().place()))
                .distinct()
                .toList();
        // Only the superuser's secret is required. Another login secret may be missing because the old cluster has no
        // Reaper or Medusa, and k8ssandra-operator then generates it.
        if (source.isPresent()) {
            planned.loginSecrets()
                    .forEach(name -> addCopy(
                            ResourceKind.SECRET, name, oldPlaces, home, !name.equals(planned.superuserSecret())));
        } else if (planned.isAuthenticationEnabled() && !planned.loginSecrets().isEmpty()) {
            checkSuperuser(planned.superuserSecret(), home);
        }
        List<ResourceReference> storageSecrets = planned.medusaConfiguration()
                .flatMap(name -> addCopy(
                        ResourceKind.MEDUSA_CONFIGURATION,
                        name,
                        findOldHome().stream().toList(),
                        home,
                        false))
                .map(configuration -> ResourceReference.listIn(configuration.childAt("spec")))
                .orElse(List.of());
        storageSecrets.forEach(secret -> addCopy(secret.kind(), secret.name(), oldPlaces, home, false));
        targetSide.datacenters().forEach(datacenter -> Stream.concat(
                        ResourceReference.listFor(planned, datacenter.spec()).stream(), storageSecrets.stream())
                .forEach(reference -> addReference(reference, datacenter)));
        checkSharedReaper(planned);
        if (targetSide.cluster().isEmpty()) {
            dryRun(planned.resource());
            targetSide
                    .datacenters()
                    .forEach(datacenter -> findings.addAll(SchedulingChecks.findProblems(target, datacenter)));
        }
        return new Prerequisites(List.copyOf(copies.values()), List.copyOf(findings));
    }

    private Optional<Place> findOldHome() {
        return source.map(access -> access.side().home());
    }

    /** cass-operator writes the secret's login into the ring after the point of no return, which must change no role. */
    private void checkSuperuser(String secret, Place home) {
        target.find(ResourceKind.SECRET, home, secret)
                .flatMap(LoginSecret::toLogin)
                .map(login -> ringReader
                        .findSuperuserProblem(migration.cluster(), login)
                        .map(problem -> "Its login does not work in the ring: " + problem + "."))
                .orElseGet(
                        () -> Optional.of("Convoy sees no such secret with a username and a password in " + home + "."))
                .ifPresent(
                        problem -> findings.add(
                                new Finding(
                                        Severity.BLOCKER,
                                        "Secret " + secret,
                                        problem,
                                        "Store the login of an existing superuser under its keys username and password. cass-operator later gives that role the secret's password.")));
    }

    private void addReference(ResourceReference reference, DatacenterSnapshot datacenter) {
        Place place = datacenter.location().place();
        if (reference.kind() == ResourceKind.SERVICE_ACCOUNT) {
            checkServiceAccount(reference.name(), place);
            return;
        }
        List<Place> oldPlaces = Stream.concat(
                        migration
                                .findReplaced(datacenter.spec())
                                .map(replaced -> replaced.location().place())
                                .stream()
                                .flatMap(old -> Stream.of(
                                        old,
                                        new Place(
                                                old.context(),
                                                migration.sourceAccess().namespace()))),
                        findOldHome().stream())
                .distinct()
                .toList();
        addCopy(reference.kind(), reference.name(), oldPlaces, place, reference.isOptional());
        if (reference.isKeyStore()) {
            addCopy(
                    reference.kind(),
                    reference.name(),
                    oldPlaces,
                    new Place(place.context(), target.side().home().namespace()),
                    false);
        }
    }

    /**
     * Plans a copy from the first of {@code oldPlaces} that has the resource. Returns the resource that the destination
     * will have: the one that is already there, or else the original.
     */
    private Optional<Resource> addCopy(
            ResourceKind kind, String name, List<Place> oldPlaces, Place destination, boolean isOptional) {
        Optional<Resource> existing = target.find(kind, destination, name);
        for (Place place : oldPlaces) {
            Optional<Resource> original = source.flatMap(access -> access.find(kind, place, name));
            if (original.isPresent()) {
                ResourceCopy copy = new ResourceCopy(kind.kindName(), name, place, destination);
                copies.putIfAbsent(copy.toString(), copy);
                target.require(destination, kind, "create", "patch", "delete");
                if (existing.isEmpty()) {
                    warnIfIssued(original.get());
                }
                return existing.or(() -> original);
            }
        }
        if (existing.isEmpty() && !isOptional) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    kind.kindName() + " " + name,
                    "The new cluster needs it in " + destination + ", and Convoy sees it on neither side.",
                    "Create it there, or remove the reference to it with " + TEMPLATE + "."));
        }
        return existing;
    }

    private void warnIfIssued(Resource secret) {
        secret.findAnnotation("cert-manager.io/certificate-name")
                .ifPresent(certificate -> findings.add(new Finding(
                        Severity.WARNING,
                        "Secret " + secret.name(),
                        "cert-manager renews it on the old side, but will not renew the copy.",
                        "Create the Certificate " + certificate + " on the new side, with the same issuer.")));
    }

    /**
     * Reports a service account that the new side lacks. Convoy does not copy it, because a cloud IAM role that it
     * refers to would trust only the old Kubernetes cluster.
     */
    private void checkServiceAccount(String name, Place place) {
        if (!name.equals("default")
                && target.require(place, ResourceKind.SERVICE_ACCOUNT, "get")
                && target.side().find(ResourceKind.SERVICE_ACCOUNT, place, name).isEmpty()) {
            findings.add(
                    new Finding(
                            Severity.BLOCKER,
                            "ServiceAccount " + name,
                            "The new pods need it in " + place + ", where it does not exist.",
                            "Create it there. If it has a cloud role, such as IRSA for Medusa's bucket, let that role trust the new Kubernetes cluster."));
        }
    }

    private void checkSharedReaper(K8ssandraCluster planned) {
        Resource reference = planned.resource().childAt("spec", "reaper", "reaperRef");
        Place place = new Place(
                Optional.empty(),
                reference.textAt("namespace").orElse(target.side().home().namespace()));
        reference
                .textAt("name")
                .filter(name -> target.require(place, ResourceKind.REAPER, "get")
                        && target.side().find(ResourceKind.REAPER, place, name).isEmpty())
                .ifPresent(name -> findings.add(new Finding(
                        Severity.BLOCKER,
                        "Reaper " + name,
                        "spec.reaper.reaperRef names it, but the new control plane has none in " + place + ".",
                        "Create it there, or name another one in " + TEMPLATE + ".")));
    }

    private void dryRun(Resource manifest) {
        if (!target.require(target.side().home(), ResourceKind.K8SSANDRA_CLUSTER, "create", "patch")) {
            return;
        }
        try {
            target.side().api().dryRunApply(ResourceKind.K8SSANDRA_CLUSTER, manifest);
        } catch (KubernetesException e) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    "cluster " + migration.targetAccess(),
                    "A dry run of the new K8ssandraCluster failed. " + e.getMessage() + ".",
                    "Correct that on the new side, in the inventory's target or in its template."));
        }
    }
}
