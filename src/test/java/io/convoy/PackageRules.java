package io.convoy;

import static java.util.stream.Collectors.toMap;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The layering rules for the subpackages of each feature, which {@link ArchitectureTest} enforces. */
final class PackageRules {

    /** Each line names a subpackage, followed by the sibling subpackages that it may import. */
    private static final String IMPORT_TABLE = """
            inventory.model
            inventory.file            model
            inventory.keys            model
            inventory.gathering       model file
            inventory.table           model file gathering
            inventory.foreign         model file gathering
            inventory.tools           model file gathering foreign
            inventory.binding         model file gathering table tools
            inventory.document        model file binding
            inventory.store           model file binding document
            inventory.discovery       model binding store
            plan.model
            plan.form                 model
            plan.compare              model form
            plan.review               model form compare
            hooks.delivery
            hooks.subscriptions       delivery
            hooks.permits             delivery
            hooks.freeze              permits
            execution.notes
            execution.run             notes
            execution.guard           notes run
            execution.store           notes run
            execution.triggers
            execution.engine          notes run guard store triggers
            execution.scheduler       triggers engine
            execution.watch           run store triggers
            execution.latency         run store
            execution.lease           run store
            execution.steps           run guard store lease
            identity.roles
            identity.directory
            identity.scim             directory
            identity.oidc
            identity.tokens           roles oidc directory
            program.selection
            program.times             selection
            program.model             selection times
            program.decide            selection times model
            program.form              selection times model decide
            history.past
            history.program           past
            history.rules             past program
            simulation.run
            simulation.forecast       run
            wave.store
            wave.admission            store
            wave.state                store admission
            wave.service              store admission state
            wave.timeline             admission service state
            wave.today                admission state service
            notify.model
            notify.format             model
            notify.routing            model
            notify.outbox             model format routing
            notify.watch              outbox
            export.format
            export.destination        format
            export.service            format destination
            cost.prices
            cost.sizing               prices
            cost.estimate             prices sizing
            cost.service              prices sizing estimate
            provision.files
            provision.adapters        files
            provision.orders          files
            cassandra.model
            cassandra.access          model
            cassandra.link            model access
            cassandra.settings
            cassandra.ring            model link settings
            cassandra.preflight       model ring settings
            cassandra.planning        model link ring preflight settings
            cassandra.streams         model
            cassandra.leases          model link ring
            cassandra.reaper          model link ring leases
            cassandra.rebuild         model link ring streams leases
            cassandra.rows            model link
            cassandra.marks           model link
            cassandra.verify          model link ring rows marks
            cassandra.repair          model link ring reaper verify
            cassandra.clients         model link ring
            cassandra.nodes           model link ring settings marks
            cassandra.guards          model link ring planning marks verify
            cassandra.watch           model link ring preflight planning settings leases
            kafka.model
            kafka.managed             model
            kafka.config              model
            kafka.client              model
            kafka.acls                model client
            kafka.placement           model
            kafka.reassignment        model placement
            kafka.throttle            model client
            kafka.partitions          model client acls placement reassignment throttle
            kafka.zookeeper           model client
            kafka.clients             model client
            kafka.cutover             model client clients
            kafka.measurements        model client clients
            kafka.twoclusters         model client
            kafka.services            model client twoclusters
            kafka.sharedcluster       model config managed client placement reassignment partitions zookeeper measurements twoclusters
            kafka.planning            model config managed client acls clients measurements twoclusters services sharedcluster
            kafka.brokers             model config client acls partitions sharedcluster
            kafka.guards              model config client acls zookeeper twoclusters
            kafka.discovery           model managed client
            kubernetes.model
            kubernetes.client         model
            kubernetes.operators      model client
            kubernetes.planning       model client operators
            kubernetes.clusters       model client operators
            kubernetes.rebuild        model client
            kubernetes.aftercare      model client
            kubernetes.discovery      model client
            lab.files
            lab.software              files
            lab.servers               files software
            lab.nodes                 files software servers
            lab.witness               files
            lab.cassandraclients      files servers nodes witness
            lab.kafkaclients          files software servers witness
            lab.kubernetes            files software
            lab.management            files servers
            lab.k8ssandra             files software servers nodes cassandraclients kubernetes management
            api.http
            api.inventory             http
            api.plans                 http inventory identity
            api.runs                  http inventory identity
            api.program               http identity
            api.status                http inventory
            api.notifications         http
            api.cost                  http inventory
            api.reports               http
            api.readiness             http
            api.scim                  http
            api.aftercare             http inventory
            api.customer              http
            api.export                http
            api.description
            api.metrics               inventory
            api.audit                 http
            api.identity              http
            ui.page
            ui.session
            ui.customer               page
            ui.notifications          page
            ui.live                   page
            ui.today                  page
            ui.palette                page
            ui.fleet                  page
            ui.clusters               page
            ui.runs                   page
            ui.program                page
            ui.plans                  page
            ui.export                 page
            ui.proof                  page
            ui.cost                   page
            ui.report                 page
            ui.readiness              page
            ui.aftercare              page
            ui.calendar               page
            ui.settings               page
            ui.imports                page
            ui.draft
            ui.editor                 page draft program
            cli.client
            cli.output                client
            cli.server
            cli.demo                  client output server
            cli.steering              client output
            cli.provisioning          client output
            cli.cost                  client output
            cli.reports               client output
            cli.readiness             client output
            cli.aftercare             client output
            cli.export                client output
            cli.backup                server
            cli.commands              client output server demo steering provisioning backup cost reports readiness aftercare export
            """;

    static final Map<String, Set<String>> ALLOWED_IMPORTS = IMPORT_TABLE
            .lines()
            .map(line -> Arrays.asList(line.split(" +")))
            .collect(toMap(columns -> columns.get(0), columns -> Set.copyOf(columns.subList(1, columns.size()))));

    /** The packages with pure decision logic, which use no clock, files, network or framework. */
    static final List<String> PURE_PACKAGES = List.of(
            "inventory.model",
            "inventory.binding",
            "plan.model",
            "execution.run",
            "identity.roles",
            "program.model",
            "program.decide",
            "simulation.run",
            "cost.sizing",
            "cost.estimate",
            "cassandra.model",
            "cassandra.preflight",
            "cassandra.streams",
            "kafka.config",
            "kafka.managed",
            "kafka.model",
            "kafka.placement",
            "kafka.reassignment",
            "kubernetes.model");

    private PackageRules() {}

    /** Returns a class's package relative to {@code io.convoy}, for example {@code kafka.throttle}. */
    static String packageOf(JavaClass type) {
        return type.getPackageName().replaceFirst("^io\\.convoy\\.?", "");
    }

    static boolean isImportAllowed(String from, String to) {
        String feature = from.replaceFirst("\\..*", "") + ".";
        return from.equals(to)
                || !to.startsWith(feature)
                || ALLOWED_IMPORTS.getOrDefault(from, Set.of()).contains(to.substring(feature.length()));
    }
}
