package io.convoy.program.targeting;

import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.ByteSize;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.inventory.importer.syntax.TextDecoder;
import io.convoy.inventory.store.InventoryEditor;
import io.convoy.inventory.store.InventoryEditor.EditResult;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.inventory.store.OriginStore;
import io.convoy.inventory.store.ResolvedCluster;
import io.convoy.inventory.store.RuleSource;
import io.convoy.inventory.store.WriteRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Replaces the rules and applies them to every stored cluster, in one transaction. */
@ApplicationScoped
public class RuleService {

    private static final ByteSize MAX_SIZE = ByteSize.parse("256KiB");

    private final RuleStore store;
    private final InventoryStore inventory;
    private final OriginStore origins;
    private final InventoryEditor editor;
    private final AuditLog audit;

    RuleService(
            RuleStore store, InventoryStore inventory, OriginStore origins, InventoryEditor editor, AuditLog audit) {
        this.store = store;
        this.inventory = inventory;
        this.origins = origins;
        this.editor = editor;
        this.audit = audit;
    }

    public RuleDocument load() {
        return store.loadLatest();
    }

    /** Reports on the stored clusters, without applying the rules again. */
    public RuleReport describe(RuleDocument document) {
        return RuleReport.of(
                document.version(),
                RulesReader.read(document.text()),
                origins.loadAll(inventory.listClusters()),
                List.of(),
                List.of());
    }

    /** Saves or previews the rules. If {@code expectedVersion} is given and is not the stored one, they are refused. */
    @Transactional
    public RuleReport replace(byte[] file, Optional<Long> expectedVersion, WriteRequest request) {
        TextDecoder.checkFixedSize(file.length, MAX_SIZE);
        String text = TextDecoder.decodeAnyCharset(file, new ProblemCollector(RulesReader.SUBJECT));
        List<Rule> rules = RulesReader.read(text);
        RuleSource.Author author = new RuleSource.Author(request.actor(), request.isAdministrator());
        InventoryEditor.PendingEdit pending = editor.resolveThenLock(
                request,
                () -> editor.resolveEdit(
                        inventory.listAllStored(),
                        ResolvedCluster::own,
                        store.createResolver(new RuleDocument(store.loadLatest().version() + 1, text), rules, author)));
        RuleDocument current = store.loadLatest();
        if (expectedVersion.orElse(current.version()) != current.version()) {
            throw Refusal.versionMismatch(
                    "Another user has changed the rules; nothing was stored. Read them again, and repeat your change");
        }
        EditResult result = editor.write(pending, request);
        if (!request.dryRun() && !text.equals(current.text())) {
            current = new RuleDocument(current.version() + 1, text);
            store.insert(current, pending.sources());
            audit.record(
                    request.actor(),
                    "rules.replaced",
                    "inventory:rules",
                    Map.of("version", current.version(), "document", text));
        }
        return RuleReport.of(current.version(), rules, result.clusters(), result.changed(), result.newLogins());
    }
}
