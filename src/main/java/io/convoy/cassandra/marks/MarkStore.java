package io.convoy.cassandra.marks;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.convoy.base.ClusterName;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Stores the latest comparison baseline of each keyspace and datacenter in PostgreSQL. */
@ApplicationScoped
class MarkStore implements PanacheRepositoryBase<MarkRow, MarkRow.Key>, Marks {

    private static final ObjectMapper JSON = JsonMapper.builder()
            .addModules(new JavaTimeModule(), new Jdk8Module())
            .build();

    @Override
    @Transactional(TxType.REQUIRES_NEW)
    public Optional<Mark> of(ClusterName cluster, String datacenter, Set<String> keyspaces) {
        List<Mark> marks = keyspaces.stream()
                .flatMap(keyspace -> findByIdOptional(new MarkRow.Key(cluster.value(), datacenter, keyspace)).stream())
                .map(row -> read(row.mark))
                .toList();
        return marks.size() == keyspaces.size() ? marks.stream().min(Comparator.comparing(Mark::at)) : Optional.empty();
    }

    @Override
    @Transactional(TxType.REQUIRES_NEW)
    public void keep(ClusterName cluster, String datacenter, Set<String> keyspaces, Mark mark) {
        String text = written(mark);
        for (String keyspace : keyspaces) {
            MarkRow.Key key = new MarkRow.Key(cluster.value(), datacenter, keyspace);
            findByIdOptional(key).ifPresentOrElse(row -> row.mark = text, () -> persist(new MarkRow(key, text)));
        }
    }

    private static Mark read(String text) {
        try {
            return JSON.readValue(text, Mark.class);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("A hint loss snapshot in the database cannot be read", e);
        }
    }

    private static String written(Mark mark) {
        try {
            return JSON.writeValueAsString(mark);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("A hint loss snapshot could not be serialized", e);
        }
    }
}
