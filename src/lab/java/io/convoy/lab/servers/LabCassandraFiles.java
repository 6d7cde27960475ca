package io.convoy.lab.servers;

import io.convoy.lab.files.LabFiles;
import io.convoy.lab.files.LabNodeDirectory;
import io.convoy.lab.files.NodeDescription;
import java.nio.file.Path;

/** The configuration files of one Cassandra node in the lab, which are rewritten before each start. */
record LabCassandraFiles(LabNodeDirectory directory) {

    Path yaml() {
        return directory.configuration().resolve("cassandra.yaml");
    }

    Path rackdc() {
        return directory.configuration().resolve("cassandra-rackdc.properties");
    }

    Path logback() {
        return directory.configuration().resolve("logback.xml");
    }

    Path javaArguments() {
        return directory.configuration().resolve("java.args");
    }

    void writeConfiguration(NodeDescription node) {
        LabCassandraConfig.renderFiles(node)
                .forEach((name, text) ->
                        LabFiles.writeAtomically(directory.configuration().resolve(name), text));
        LabFiles.writeAtomically(logback(), LOGBACK.formatted(directory.logs().resolve("system.log")));
    }

    private static final String LOGBACK = """
            <configuration>
              <appender name="FILE" class="ch.qos.logback.core.FileAppender">
                <file>%s</file>
                <encoder><pattern>%%-5level [%%thread] %%date{ISO8601} %%logger{0} - %%msg%%n</pattern></encoder>
              </appender>
              <root level="INFO"><appender-ref ref="FILE"/></root>
              <logger name="com.thinkaurelius.thrift" level="ERROR"/>
            </configuration>
            """;
}
