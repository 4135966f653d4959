<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd" child.project.url.inherit.append.path="false">
    <modelVersion>4.0.0</modelVersion>

    <groupId>dev.warren</groupId>
    <artifactId>warren</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <packaging>pom</packaging>

    <name>Warren</name>
    <description>Orders travel as versioned JSON events over RabbitMQ, through an asynchronous saga, to a confirmed order and a sent email.</description>
    <url>${warren.repository}</url>
    <licenses>
        <license>
            <name>Apache-2.0</name>
            <url>https://www.apache.org/licenses/LICENSE-2.0</url>
        </license>
    </licenses>
    <developers>
        <developer>
            <name>The Warren project</name>
            <url>${warren.repository}</url>
        </developer>
    </developers>

    <!-- The published artifacts. The profile "shop" adds the services and the tools. -->
    <modules>
        <module>events-schema</module>
        <module>library/common</module>
        <module>library/testkit</module>
        <module>library/core</module>
        <module>library/minimal</module>
        <module>library/simulation</module>
        <module>library/protobuf</module>
        <module>library/micronaut-starter</module>
        <module>library/spring-boot</module>
        <module>library/console</module>
        <module>library/streams</module>
        <module>library/webhooks</module>
        <module>service-support/http</module>
        <module>service-support/fake-stripe</module>
        <module>service-support/extras</module>
        <module>service-support/extras/websocket</module>
        <module>service-support/extras/kubernetes</module>
        <module>service-support/extras/registry</module>
        <module>service-support/extras/logs</module>
        <module>service-support/extras/settings</module>
        <module>library/bom</module>
    </modules>

    <scm child.scm.connection.inherit.append.path="false" child.scm.developerConnection.inherit.append.path="false" child.scm.url.inherit.append.path="false">
        <connection>scm:git:${warren.repository}</connection>
        <developerConnection>scm:git:${warren.repository}</developerConnection>
        <url>${warren.repository}</url>
    </scm>

    <properties>
        <maven.compiler.release>25</maven.compiler.release>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
        <!-- The project's URL in every published POM. Set it before the first public release. -->
        <warren.repository>https://example.org/warren</warren.repository>
        <!-- The jar's Automatic-Module-Name. Each library sets its own. -->
        <module.name>dev.warren.program</module.name>
        <!-- If this names a commit, the formatter checks only the files that differ from it. -->
        <format.since>NONE</format.since>

        <!-- Micronaut 5 needs micronaut-rabbitmq 5, which did not resolve. -->
        <!-- The Micronaut platform, and the libraries of which Warren takes a later version than the platform does. -->
        <micronaut.version>4.10.17</micronaut.version>
        <micronaut-core.version>4.10.37</micronaut-core.version>
        <amqp-client.version>5.39.0</amqp-client.version>
        <caffeine.version>3.3.1</caffeine.version>
        <jackson.version>2.23.1</jackson.version>
        <log4j.version>2.26.1</log4j.version>
        <logback.version>1.6.10</logback.version>
        <micrometer.version>1.18.1</micrometer.version>
        <netty.version>4.2.22.Final</netty.version>
        <!-- The platform's version has no sender for the JDK's HTTP client. -->
        <opentelemetry.version>1.69.1</opentelemetry.version>
        <postgresql.version>42.7.15</postgresql.version>
        <protobuf.version>4.37.1</protobuf.version>
        <reactor.version>2026.0.1</reactor.version>
        <slf4j.version>2.0.20</slf4j.version>
        <testcontainers.version>2.0.5</testcontainers.version>

        <!-- Versions that plugins, modules or several entries use. -->
        <!-- 4.0.2 refuses an empty subject, which released programs can publish. -->
        <cloudevents.version>4.0.1</cloudevents.version>
        <!-- 5.x needs Jackson 3. -->
        <jsonschema-generator.version>4.38.0</jsonschema-generator.version>
        <resilience4j.version>2.4.0</resilience4j.version>
        <swagger-ui.version>5.36.0</swagger-ui.version>
        <!-- 19 would not open the databases that ./warren up has created. -->
        <embedded-postgres-binaries.version>18.6.0</embedded-postgres-binaries.version>
        <error-prone.version>2.54.0</error-prone.version>
        <fastexcel.version>0.20.2</fastexcel.version>
        <!-- 1.10 prints unrelated messages into the output of the tests. -->
        <jqwik.version>1.9.3</jqwik.version>
        <nullaway.version>0.14.4</nullaway.version>
        <wire.version>7.2.2</wire.version>

        <!-- The heap of each test JVM. The long forms of the tests need a larger one. -->
        <test.heap>512m</test.heap>
        <!-- A growing code cache or metaspace would trigger full garbage collections. -->
        <test.memory>-Xmx${test.heap} -XX:+UseSerialGC -XX:ReservedCodeCacheSize=256m -XX:MetaspaceSize=256m ${test.pages}</test.memory>
        <!-- ./warren test asks for huge pages where Linux provides them. -->
        <test.pages />
        <!-- An unusual locale and time zone reveal code that depends on the machine's. -->
        <test.place>-Duser.language=tr -Duser.country=TR -Duser.extensions=u-nu-arab -Duser.timezone=Pacific/Chatham</test.place>
        <!-- Most unit tests end before the optimizing compiler pays off. -->
        <test.compiler>-XX:TieredStopAtLevel=1</test.compiler>
        <!-- How the classes of unit tests run: concurrent, or one after the other (same_thread). -->
        <test.units>same_thread</test.units>
        <!-- The same for the classes of integration tests. -->
        <test.classes>concurrent</test.classes>
        <!-- How many classes of integration tests run at once, including those that wait for a lock or a permit. -->
        <test.threads>6</test.threads>
        <!-- The order of those classes. ClassOrderer$Random shows whether they depend on it. -->
        <test.order>ClassOrderer$OrderAnnotation</test.order>
        <!-- See AwaitilityDefaults and DatabaseCleanup in tools/fixtures. -->
        <test.extensions>-Djunit.jupiter.extensions.autodetection.enabled=true -Djunit.jupiter.extensions.autodetection.include=dev.warren.fixtures.* -Dwarren.test.drop-databases=true</test.extensions>
        <!-- The JUnit tags that the profile oldest-broker runs. The test queue skips it in modules whose sources lack this tag. -->
        <test.on-oldest-broker>broker-version</test.on-oldest-broker>
        <!-- Further flags for each test JVM. -->
        <test.flags />
    </properties>

    <!-- Services outside this repository inherit or import these versions, so an entry stays even if only one module uses it. -->
    <dependencyManagement>
        <dependencies>
            <!-- Warren's own artifacts. -->
            <dependency><groupId>dev.warren</groupId><artifactId>admin</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>harness</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>lab</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>launcher</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>events-schema</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>notification-service</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>order-service</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>payment-service</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>user-service</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>warren-common</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>warren-console</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>warren-fixtures</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>warren-fake-stripe</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>warren-kubernetes</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>warren-logs</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>warren-messaging</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>warren-micronaut</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>warren-protobuf</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>warren-registry</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>warren-settings</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>warren-simulation</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>warren-spring-boot</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>warren-streams</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>warren-testkit</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>warren-webhooks</artifactId><version>${project.version}</version></dependency>
            <dependency><groupId>dev.warren</groupId><artifactId>warren-websocket</artifactId><version>${project.version}</version></dependency>

            <!-- Other libraries, by group. -->
            <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
            <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-core</artifactId><version>${logback.version}</version></dependency>
            <dependency><groupId>com.bucket4j</groupId><artifactId>bucket4j_jdk17-core</artifactId><version>8.24.0</version></dependency>
            <dependency><groupId>com.fasterxml.uuid</groupId><artifactId>java-uuid-generator</artifactId><version>5.3.0</version></dependency>
            <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>${caffeine.version}</version></dependency>
            <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
            <dependency><groupId>com.icegreen</groupId><artifactId>greenmail</artifactId><version>2.1.19</version></dependency>
            <dependency><groupId>com.microsoft.playwright</groupId><artifactId>playwright</artifactId><version>1.66.1</version></dependency>
            <!-- 3.x needs Jackson 3. -->
            <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>2.0.8</version></dependency>
            <dependency><groupId>com.rabbitmq</groupId><artifactId>amqp-client</artifactId><version>${amqp-client.version}</version></dependency>
            <dependency><groupId>com.rabbitmq</groupId><artifactId>perf-test</artifactId><version>2.22.1</version></dependency>
            <dependency><groupId>com.standardwebhooks</groupId><artifactId>standardwebhooks</artifactId><version>1.3.0</version></dependency>
            <!-- Each version fixes the version of Stripe's API that it calls. -->
            <dependency><groupId>com.stripe</groupId><artifactId>stripe-java</artifactId><version>35.0.0</version></dependency>
            <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>1.5.1</version></dependency>
            <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>2.22.0</version></dependency>
            <dependency><groupId>de.erichseifert.vectorgraphics2d</groupId><artifactId>VectorGraphics2D</artifactId><version>0.13</version></dependency>
            <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>4.7.7</version></dependency>
            <dependency><groupId>io.cloudevents</groupId><artifactId>cloudevents-core</artifactId><version>${cloudevents.version}</version></dependency>
            <dependency><groupId>io.cloudevents</groupId><artifactId>cloudevents-json-jackson</artifactId><version>${cloudevents.version}</version></dependency>
            <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId><version>4.18</version></dependency>
            <dependency><groupId>io.github.resilience4j</groupId><artifactId>resilience4j-circuitbreaker</artifactId><version>${resilience4j.version}</version></dependency>
            <dependency><groupId>io.github.resilience4j</groupId><artifactId>resilience4j-retry</artifactId><version>${resilience4j.version}</version></dependency>
            <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId><version>1.11.0-alpha</version></dependency>
            <dependency><groupId>io.swagger.core.v3</groupId><artifactId>swagger-annotations</artifactId><version>3.0.0</version></dependency>
            <dependency><groupId>io.zonky.test</groupId><artifactId>embedded-postgres</artifactId><version>2.2.3</version></dependency>
            <dependency><groupId>me.tongfei</groupId><artifactId>progressbar</artifactId><version>0.10.2</version></dependency>
            <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
            <!-- 9.x needs Jackson 3. -->
            <dependency><groupId>net.logstash.logback</groupId><artifactId>logstash-logback-encoder</artifactId><version>8.1</version></dependency>
            <dependency><groupId>org.apache.commons</groupId><artifactId>commons-csv</artifactId><version>1.14.1</version></dependency>
            <dependency><groupId>org.apache.commons</groupId><artifactId>commons-pool2</artifactId><version>2.13.1</version></dependency>
            <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>4.4.1</version></dependency>
            <dependency><groupId>org.dhatim</groupId><artifactId>fastexcel-reader</artifactId><version>${fastexcel.version}</version></dependency>
            <dependency><groupId>org.dhatim</groupId><artifactId>fastexcel</artifactId><version>${fastexcel.version}</version></dependency>
            <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>2.2.2</version></dependency>
            <dependency><groupId>org.joda</groupId><artifactId>joda-money</artifactId><version>2.0.3</version></dependency>
            <dependency><groupId>org.knowm.xchart</groupId><artifactId>xchart</artifactId><version>4.0.4</version></dependency>
            <dependency><groupId>org.webjars</groupId><artifactId>swagger-ui</artifactId><version>${swagger-ui.version}</version></dependency>
            <!-- From 42.7.13 on, the driver sends BEGIN in the same packet as the first statement. -->
            <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version></dependency>
            <!-- PerfTest does not start without it. This version also links against the newer Micrometer. -->
            <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-datadog</artifactId><version>1.18.0</version></dependency>
            <!-- Converts domain names by UTS 46. The JDK's java.net.IDN turns some of them into other domains. -->
            <dependency><groupId>com.ibm.icu</groupId><artifactId>icu4j</artifactId><version>79.1</version></dependency>

            <!-- A later patch of Micronaut's core than the platform selects. -->
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-aop</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-buffer-netty</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-context</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-context-propagation</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-core</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-core-processor</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-core-reactive</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-discovery-core</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-http</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-http-client</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-http-client-core</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-http-netty</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-http-server</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-http-server-netty</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-inject</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-inject-java</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-jackson-core</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-jackson-databind</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-json-core</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-management</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-retry</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-router</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-runtime</artifactId><version>${micronaut-core.version}</version></dependency>
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-websocket</artifactId><version>${micronaut-core.version}</version></dependency>
            <!-- The annotations and exceptions that micronaut-rabbitmq uses. -->
            <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-messaging</artifactId><version>4.10.15</version></dependency>

            <!-- The first BOM that manages an artifact wins, so those before micronaut-platform override it. -->
            <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-bom</artifactId><version>${testcontainers.version}</version><type>pom</type><scope>import</scope></dependency>
            <dependency><groupId>io.zonky.test.postgres</groupId><artifactId>embedded-postgres-binaries-bom</artifactId><version>${embedded-postgres-binaries.version}</version><type>pom</type><scope>import</scope></dependency>
            <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-bom</artifactId><version>${opentelemetry.version}</version><type>pom</type><scope>import</scope></dependency>
            <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
            <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
            <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-bom</artifactId><version>${micrometer.version}</version><type>pom</type><scope>import</scope></dependency>
            <dependency><groupId>io.projectreactor</groupId><artifactId>reactor-bom</artifactId><version>${reactor.version}</version><type>pom</type><scope>import</scope></dependency>
            <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-bom</artifactId><version>${log4j.version}</version><type>pom</type><scope>import</scope></dependency>
            <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-bom</artifactId><version>${slf4j.version}</version><type>pom</type><scope>import</scope></dependency>
            <dependency><groupId>io.micronaut.platform</groupId><artifactId>micronaut-platform</artifactId><version>${micronaut.version}</version><type>pom</type><scope>import</scope></dependency>
            <!-- The models of Kubernetes 1.37. -->
            <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client-bom</artifactId><version>8.0.0</version><type>pom</type><scope>import</scope></dependency>
        </dependencies>
    </dependencyManagement>

    <!-- Every module tests with these. -->
    <dependencies>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.assertj</groupId>
            <artifactId>assertj-core</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <finalName>${project.artifactId}</finalName>
        <pluginManagement>
            <plugins>
                <plugin>
                    <artifactId>maven-clean-plugin</artifactId>
                    <version>3.5.0</version>
                </plugin>
                <plugin>
                    <artifactId>maven-resources-plugin</artifactId>
                    <version>3.5.0</version>
                </plugin>
                <plugin>
                    <artifactId>maven-install-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
                <plugin>
                    <artifactId>maven-deploy-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
                <plugin>
                    <!-- 3.16.0 repeats the execution error-prone although nothing has changed. -->
                    <artifactId>maven-compiler-plugin</artifactId>
                    <version>3.15.0</version>
                    <configuration>
                        <parameters>true</parameters>
                        <annotationProcessorPathsUseDepMgmt>true</annotationProcessorPathsUseDepMgmt>
                        <compilerArgs>
                            <arg>-Xlint:all,-processing,-serial,-this-escape,-classfile</arg>
                            <arg>-Amicronaut.openapi.config.file=${maven.multiModuleProjectDirectory}/.mvn/openapi.properties</arg>
                        </compilerArgs>
                    </configuration>
                </plugin>
                <plugin>
                    <artifactId>maven-surefire-plugin</artifactId>
                    <version>3.7.0</version>
                    <configuration>
                        <argLine>${test.memory} ${test.place} ${test.extensions} ${test.compiler} -XX:+EnableDynamicAgentLoading ${test.flags}</argLine>
                        <properties>
                            <configurationParameters>
                                junit.jupiter.execution.parallel.enabled = true
                                junit.jupiter.execution.parallel.mode.default = same_thread
                                junit.jupiter.execution.parallel.mode.classes.default = ${test.units}
                                junit.jupiter.execution.parallel.config.strategy = fixed
                                junit.jupiter.execution.parallel.config.fixed.parallelism = 4
                                junit.jupiter.execution.parallel.config.fixed.max-pool-size = 4
                            </configurationParameters>
                        </properties>
                    </configuration>
                </plugin>
                <plugin>
                    <artifactId>maven-failsafe-plugin</artifactId>
                    <version>3.7.0</version>
                    <configuration>
                        <!-- The plugin itself ignores -DskipTests. -->
                        <skipTests>${skipTests}</skipTests>
                        <!-- The packaged jar's manifest would add the copies in lib/ to the dependencies. -->
                        <classesDirectory>${project.build.outputDirectory}</classesDirectory>
                        <!-- On a slow machine it takes a while to stop and delete what the tests have started. -->
                        <forkedProcessExitTimeoutInSeconds>180</forkedProcessExitTimeoutInSeconds>
                        <argLine>${test.memory} ${test.place} ${test.extensions} -XX:TieredStopAtLevel=1 -XX:+EnableDynamicAgentLoading -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote ${test.flags}</argLine>
                        <properties>
                            <!-- Integration tests mostly wait, so their classes run concurrently. @Order starts the long ones first. -->
                            <configurationParameters>
                                junit.jupiter.execution.parallel.enabled = true
                                junit.jupiter.execution.parallel.mode.default = same_thread
                                junit.jupiter.execution.parallel.mode.classes.default = ${test.classes}
                                junit.jupiter.execution.parallel.config.strategy = fixed
                                junit.jupiter.execution.parallel.config.fixed.parallelism = ${test.threads}
                                junit.jupiter.execution.parallel.config.fixed.max-pool-size = ${test.threads}
                                junit.jupiter.testclass.order.default = org.junit.jupiter.api.${test.order}
                            </configurationParameters>
                        </properties>
                    </configuration>
                    <executions>
                        <execution>
                            <goals>
                                <goal>integration-test</goal>
                                <goal>verify</goal>
                            </goals>
                        </execution>
                    </executions>
                </plugin>
                <plugin>
                    <groupId>org.codehaus.mojo</groupId>
                    <artifactId>build-helper-maven-plugin</artifactId>
                    <version>3.9.1</version>
                </plugin>
                <plugin>
                    <artifactId>maven-antrun-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
                <plugin>
                    <artifactId>maven-javadoc-plugin</artifactId>
                    <version>3.12.0</version>
                    <configuration>
                        <excludePackageNames>*.internal,*.internal.*</excludePackageNames>
                        <doclint>all,-missing</doclint>
                        <quiet>true</quiet>
                        <bottom>Warren ${project.version}</bottom>
                        <detectOfflineLinks>false</detectOfflineLinks>
                        <additionalJOptions>-J-XX:TieredStopAtLevel=1,-J-XX:+UseSerialGC,-J-XX:ReservedCodeCacheSize=240m,-J-XX:MetaspaceSize=128m,-J-XX:+UnlockDiagnosticVMOptions,-J-XX:-BytecodeVerificationRemote</additionalJOptions>
                        <!-- Javadoc must use the class path, because two mail libraries share their packages. -->
                        <legacyMode>true</legacyMode>
                    </configuration>
                </plugin>
                <plugin>
                    <artifactId>maven-dependency-plugin</artifactId>
                    <version>3.11.0</version>
                    <dependencies>
                        <!-- The jar plugin's version, which saves a download of 7 MB. -->
                        <dependency><groupId>org.codehaus.plexus</groupId><artifactId>plexus-archiver</artifactId><version>4.12.0</version></dependency>
                    </dependencies>
                </plugin>
                <plugin>
                    <artifactId>maven-jar-plugin</artifactId>
                    <version>3.5.1</version>
                    <configuration>
                        <archive>
                            <manifestEntries>
                                <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
                            </manifestEntries>
                        </archive>
                    </configuration>
                </plugin>
            </plugins>
        </pluginManagement>
        <plugins>
            <plugin>
                <artifactId>maven-toolchains-plugin</artifactId>
                <version>3.3.0</version>
                <configuration>
                    <version>[25,)</version>
                </configuration>
                <executions>
                    <execution>
                        <goals>
                            <goal>select-jdk-toolchain</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-failsafe-plugin</artifactId>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- ===== Which modules are built ===== -->
        <profile>
            <id>shop</id>
            <activation>
                <property>
                    <name>!library</name>
                </property>
            </activation>
            <modules>
                <!-- ./warren up gives the services their ports in this order, beginning with 8080. -->
                <module>order-service</module>
                <module>user-service</module>
                <module>payment-service</module>
                <module>notification-service</module>
                <module>tools/fixtures</module>
                <module>tools/admin</module>
                <module>tools/launcher</module>
                <module>tools/harness</module>
                <module>tools/lab</module>
                <module>tools/system-tests</module>
                <module>tools/test-queue</module>
            </modules>
        </profile>
        <profile>
            <!-- The programs that ./warren contest compares. -->
            <id>contest</id>
            <modules>
                <module>tools/contest</module>
            </modules>
        </profile>
        <profile>
            <!-- These modules depend on Warren without inheriting from this POM. The full test run includes them. -->
            <id>examples</id>
            <modules>
                <module>examples/plain-java</module>
                <module>examples/saga</module>
                <module>examples/spring-boot</module>
                <module>examples/micronaut</module>
                <module>examples/micronaut-rabbitmq</module>
                <module>examples/loyalty</module>
                <module>examples/stock</module>
                <module>examples/forwarder</module>
                <module>tools/spring-versions</module>
                <module>tools/languages</module>
                <module>tools/micronaut-stacks</module>
            </modules>
        </profile>

        <!-- ===== Which tests run ===== -->
        <profile>
            <!-- For ./warren up and ./mvnw install -Dlibrary. Tests are unbound, because Maven downloads the dependencies of skipped ones. -->
            <id>without-tests</id>
            <activation>
                <property>
                    <name>library</name>
                </property>
            </activation>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-resources-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>default-testResources</id>
                                <phase>none</phase>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <artifactId>maven-compiler-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>default-testCompile</id>
                                <phase>none</phase>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <artifactId>maven-surefire-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>default-test</id>
                                <phase>none</phase>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <artifactId>maven-failsafe-plugin</artifactId>
                        <executions>
                            <execution>
                                <phase>none</phase>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <!-- What ./warren test runs. -->
            <id>quick</id>
            <properties>
                <excludedGroups>slow</excludedGroups>
                <test.flags>-Dwarren.test.quick=true -Djqwik.tries.default=1000 -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</test.flags>
            </properties>
        </profile>
        <profile>
            <id>long</id>
            <activation>
                <property>
                    <name>warren.long</name>
                    <value>true</value>
                </property>
            </activation>
            <properties>
                <test.on-oldest-broker>!slow</test.on-oldest-broker>
            </properties>
        </profile>
        <profile>
            <!-- ./warren test NAME puts a marker file into the selected modules. Those that they need are built, but not tested. -->
            <id>not-selected</id>
            <activation>
                <property>
                    <name>warren.selection</name>
                </property>
                <file>
                    <missing>${basedir}/target/${warren.selection}</missing>
                </file>
            </activation>
            <properties>
                <maven.test.skip>true</maven.test.skip>
            </properties>
        </profile>
        <profile>
            <!-- ./warren test starts this second broker for a full run. The tests that depend on the broker's version run on it, too. -->
            <id>oldest-broker</id>
            <activation>
                <property>
                    <name>env.WARREN_TEST_OLDEST_AMQP_URI</name>
                </property>
            </activation>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-failsafe-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>oldest-broker</id>
                                <goals>
                                    <goal>integration-test</goal>
                                    <goal>verify</goal>
                                </goals>
                                <configuration>
                                    <groups>${test.on-oldest-broker}</groups>
                                    <excludedGroups>slow</excludedGroups>
                                    <reportNameSuffix>oldest-broker</reportNameSuffix>
                                    <summaryFile>${project.build.directory}/failsafe-reports/oldest-broker-summary.xml</summaryFile>
                                    <systemPropertyVariables>
                                        <warren.test.quick>true</warren.test.quick>
                                    </systemPropertyVariables>
                                    <environmentVariables>
                                        <PATH>${env.WARREN_TEST_OLDEST_PATH}</PATH>
                                        <WARREN_TEST_AMQP_URI>${env.WARREN_TEST_OLDEST_AMQP_URI}</WARREN_TEST_AMQP_URI>
                                        <WARREN_TEST_AMQP_ADMIN_URI>${env.WARREN_TEST_OLDEST_AMQP_ADMIN_URI}</WARREN_TEST_AMQP_ADMIN_URI>
                                    </environmentVariables>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>

        <!-- ===== Checks of the code ===== -->
        <profile>
            <!-- The formatter and Error Prone use the compiler of Maven's own JDK, which must therefore support Java 25. -->
            <id>format</id>
            <activation>
                <jdk>[25,)</jdk>
                <property>
                    <name>!library</name>
                </property>
            </activation>
            <build>
                <pluginManagement>
                    <plugins>
                        <plugin>
                            <artifactId>maven-compiler-plugin</artifactId>
                            <executions>
                                <execution>
                                    <!-- Checks nullness in @NullMarked packages, and the rules below. All of Error Prone's rules would make the build 50% longer. -->
                                    <!-- It compiles the main code again, because ./warren up builds it unchecked. The goal compile would replace the module's artifact. -->
                                    <id>error-prone</id>
                                    <phase>process-test-sources</phase>
                                    <goals>
                                        <goal>testCompile</goal>
                                    </goals>
                                    <configuration>
                                        <compileSourceRoots>${project.build.sourceDirectory}</compileSourceRoots>
                                        <outputDirectory>${project.build.directory}/checked-classes</outputDirectory>
                                        <proc>none</proc>
                                        <annotationProcessorPaths combine.self="override">
                                            <path>
                                                <groupId>com.google.errorprone</groupId>
                                                <artifactId>error_prone_core</artifactId>
                                                <version>${error-prone.version}</version>
                                            </path>
                                            <path>
                                                <groupId>com.uber.nullaway</groupId>
                                                <artifactId>nullaway</artifactId>
                                                <version>${nullaway.version}</version>
                                            </path>
                                        </annotationProcessorPaths>
                                        <compilerArgs combine.self="override">
                                            <arg>-XDcompilePolicy=simple</arg>
                                            <arg>--should-stop=ifError=FLOW</arg>
                                            <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                                            <arg>-Xplugin:ErrorProne -XepDisableAllChecks -XepDisableWarningsInGeneratedCode
                                                -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true
                                                -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.ArgGroup,picocli.CommandLine.Mixin,picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.Spec
                                                -Xep:CollectionIncompatibleType:ERROR -Xep:DefaultCharset:ERROR -Xep:DefaultLocale:ERROR
                                                -Xep:EmptyCatch:ERROR -Xep:FormatString:ERROR -Xep:InterruptedExceptionSwallowed:ERROR
                                                -Xep:JavaTimeDefaultTimeZone:ERROR -Xep:StreamResourceLeak:ERROR -Xep:StringCaseLocaleUsage:ERROR
                                                -Xep:UnusedMethod:ERROR -Xep:UnusedVariable:ERROR</arg>
                                        </compilerArgs>
                                    </configuration>
                                </execution>
                            </executions>
                        </plugin>
                    </plugins>
                </pluginManagement>
                <plugins>
                    <plugin>
                        <groupId>com.diffplug.spotless</groupId>
                        <artifactId>spotless-maven-plugin</artifactId>
                        <version>3.12.0</version>
                        <configuration>
                            <ratchetFrom>${format.since}</ratchetFrom>
                            <java>
                                <!-- It also removes unused imports, so the step removeUnusedImports would only parse each file again. -->
                                <palantirJavaFormat>
                                    <version>2.103.0</version>
                                </palantirJavaFormat>
                                <toggleOffOn />
                            </java>
                        </configuration>
                        <executions>
                            <execution>
                                <?m2e ignore?>
                                <goals>
                                    <goal>check</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <!-- The compiler plugin notices a changed dependency only in the build that changes it, and no plugin notices a changed POM or a deleted resource. -->
            <id>discard-outdated-classes</id>
            <activation>
                <property>
                    <name>!library</name>
                </property>
                <file>
                    <exists>${basedir}/target/maven-status</exists>
                </file>
            </activation>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-antrun-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>discard-outdated-classes</id>
                                <phase>generate-resources</phase>
                                <goals>
                                    <goal>run</goal>
                                </goals>
                                <configuration>
                                    <target>
                                        <ant antfile="${maven.multiModuleProjectDirectory}/.mvn/discard-outdated-classes.xml" target="main" inheritRefs="true" />
                                    </target>
                                </configuration>
                            </execution>
                            <execution>
                                <id>discard-outdated-test-classes</id>
                                <phase>generate-test-sources</phase>
                                <goals>
                                    <goal>run</goal>
                                </goals>
                                <configuration>
                                    <skip>${maven.test.skip}</skip>
                                    <target>
                                        <ant antfile="${maven.multiModuleProjectDirectory}/.mvn/discard-outdated-classes.xml" target="test" inheritRefs="true" />
                                    </target>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>

        <!-- ===== Images and releases ===== -->
        <profile>
            <!-- For the Dockerfile. Warren's jars change with every build and the others rarely do, so they get separate layers. -->
            <id>images</id>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-dependency-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>image-third-party</id>
                                <phase>package</phase>
                                <goals>
                                    <goal>copy-dependencies</goal>
                                </goals>
                                <configuration>
                                    <includeScope>runtime</includeScope>
                                    <excludeGroupIds>dev.warren</excludeGroupIds>
                                    <outputDirectory>${project.build.directory}/image/third-party</outputDirectory>
                                </configuration>
                            </execution>
                            <execution>
                                <id>image-warren</id>
                                <phase>package</phase>
                                <goals>
                                    <goal>copy-dependencies</goal>
                                </goals>
                                <configuration>
                                    <includeScope>runtime</includeScope>
                                    <includeGroupIds>dev.warren</includeGroupIds>
                                    <outputDirectory>${project.build.directory}/image/warren</outputDirectory>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <!-- For ./warren release: adds sources, Javadoc and a CycloneDX SBOM. -->
            <id>release</id>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-source-plugin</artifactId>
                        <version>3.5.0</version>
                        <configuration>
                            <!-- It is the only source of a module that has no code. -->
                            <includePom>true</includePom>
                        </configuration>
                        <executions>
                            <execution>
                                <id>sources</id>
                                <goals>
                                    <goal>jar-no-fork</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <artifactId>maven-javadoc-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>javadoc</id>
                                <goals>
                                    <goal>jar</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.cyclonedx</groupId>
                        <artifactId>cyclonedx-maven-plugin</artifactId>
                        <version>2.9.3</version>
                        <inherited>false</inherited>
                        <configuration>
                            <outputFormat>json</outputFormat>
                        </configuration>
                        <executions>
                            <execution>
                                <goals>
                                    <goal>makeAggregateBom</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <!-- For ./warren site: one Javadoc of all published modules. It needs no compiled classes. -->
            <id>site</id>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-javadoc-plugin</artifactId>
                        <inherited>false</inherited>
                        <configuration>
                            <outputDirectory>${project.basedir}/tools/site/target</outputDirectory>
                            <doctitle>Warren ${project.version}: the API</doctitle>
                            <windowtitle>Warren API</windowtitle>
                            <header><![CDATA[<a style="color: inherit" href="{@docRoot}/../index.html">Warren manual</a>]]></header>
                            <disableNoFonts>true</disableNoFonts>
                        </configuration>
                        <executions>
                            <execution>
                                <id>site</id>
                                <phase>validate</phase>
                                <goals>
                                    <goal>aggregate-no-fork</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <!-- Signs every file with the key that gpg.keyname selects, or with the default key. -->
            <id>sign</id>
            <activation>
                <property>
                    <name>gpg.keyname</name>
                </property>
            </activation>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-gpg-plugin</artifactId>
                        <version>3.2.8</version>
                        <executions>
                            <execution>
                                <id>sign</id>
                                <goals>
                                    <goal>sign</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
