<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <!-- Convoy's image without Docker, from what `mvn -Dimage package` writes to target/image: see docs/operations/kubernetes.md. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.convoy</groupId>
  <artifactId>convoy-image</artifactId>
  <version>0.5.0</version>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <application>${project.basedir}/../target/image/quarkus-app</application>
  </properties>

  <build>
    <directory>${project.basedir}/../target/jib</directory>
    <resources>
      <resource>
        <directory>${project.basedir}/..</directory>
        <includes>
          <include>LICENSE</include>
          <include>NOTICE</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>com.google.cloud.tools</groupId>
        <artifactId>jib-maven-plugin</artifactId>
        <version>3.5.2</version>
        <configuration>
          <from>
            <image>eclipse-temurin:17-jre</image>
          </from>
          <to>
            <image>convoy</image>
          </to>
          <!-- One layer each; what changes least comes first. -->
          <extraDirectories>
            <paths>
              <path>
                <from>${application}/lib</from>
                <into>/convoy/lib</into>
              </path>
              <path>
                <from>${application}/quarkus</from>
                <into>/convoy/quarkus</into>
              </path>
              <path>
                <from>${application}</from>
                <into>/convoy</into>
                <includes>quarkus-run.jar,app/*</includes>
              </path>
            </paths>
          </extraDirectories>
          <!-- The same as in the Dockerfile. -->
          <container>
            <appRoot>/convoy</appRoot>
            <entrypoint>java,-XX:+UseSerialGC,-XX:MaxRAMPercentage=60,-XX:+ExitOnOutOfMemoryError,-jar,/convoy/quarkus-run.jar</entrypoint>
            <args>up</args>
            <user>10001:10001</user>
            <workingDirectory>/convoy</workingDirectory>
            <environment>
              <CONVOY_HOME>/var/lib/convoy/home</CONVOY_HOME>
            </environment>
            <volumes>/var/lib/convoy</volumes>
            <ports>8080</ports>
            <labels>
              <org.opencontainers.image.title>Convoy</org.opencontainers.image.title>
              <org.opencontainers.image.description>A migration program manager for fleets of Apache Cassandra and Apache Kafka clusters</org.opencontainers.image.description>
              <org.opencontainers.image.licenses>Apache-2.0</org.opencontainers.image.licenses>
            </labels>
          </container>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
