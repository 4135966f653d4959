<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.warren</groupId>
        <artifactId>warren</artifactId>
        <version>0.1.0-SNAPSHOT</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>system-tests</artifactId>
    <name>Warren: system tests</name>
    <description>Tests of the whole shop, and of the rules that span modules.</description>

    <properties>
        <test.units>concurrent</test.units>
        <!-- Most share one running system. -->
        <test.classes>same_thread</test.classes>
        <!-- With many more, all other classes would race for their locks at once, whatever their @Order. -->
        <test.threads>8</test.threads>
        <test.examples>false</test.examples>
    </properties>

    <dependencies>
        <dependency>
            <groupId>dev.warren</groupId>
            <artifactId>lab</artifactId>
        </dependency>
        <dependency>
            <groupId>org.testcontainers</groupId>
            <artifactId>testcontainers-rabbitmq</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.microsoft.playwright</groupId>
            <artifactId>playwright</artifactId>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <groupId>org.slf4j</groupId>
                    <artifactId>slf4j-simple</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>com.networknt</groupId>
            <artifactId>json-schema-validator</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- What Stripe's library reads with, in the version that Kubernetes' client needs. -->
        <dependency>
            <groupId>com.google.code.gson</groupId>
            <artifactId>gson</artifactId>
            <version>2.15.0</version>
        </dependency>
        <!-- What the manifests for Kubernetes are read into. -->
        <dependency>
            <groupId>io.fabric8</groupId>
            <artifactId>kubernetes-model-apps</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.fabric8</groupId>
            <artifactId>kubernetes-model-batch</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.fabric8</groupId>
            <artifactId>kubernetes-model-networking</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.fabric8</groupId>
            <artifactId>kubernetes-model-policy</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <!-- 4.x needs Spring 7, and the Micronaut platform manages Spring 6. -->
            <groupId>org.springframework.amqp</groupId>
            <artifactId>spring-rabbit</artifactId>
            <version>3.2.12</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.junit.platform</groupId>
            <artifactId>junit-platform-launcher</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.tngtech.archunit</groupId>
            <artifactId>archunit-junit5</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.github.resilience4j</groupId>
            <artifactId>resilience4j-retry</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.awaitility</groupId>
            <artifactId>awaitility</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-failsafe-plugin</artifactId>
                <configuration>
                    <!-- The manifests of these jars would add a second copy of each library to the class path. -->
                    <classpathDependencyExcludes>dev.warren:launcher,dev.warren:lab</classpathDependencyExcludes>
                    <additionalClasspathElements>${project.basedir}/../launcher/target/classes,${project.basedir}/../lab/target/classes</additionalClasspathElements>
                    <systemPropertyVariables>
                        <warren.test.examples>${test.examples}</warren.test.examples>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
            <plugin>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <?m2e ignore?>
                        <!-- Each major version of this client has the models of one Kubernetes, so do not update it. -->
                        <id>kubernetes</id>
                        <phase>pre-integration-test</phase>
                        <goals>
                            <goal>copy</goal>
                        </goals>
                        <configuration>
                            <outputDirectory>${project.build.directory}/kubernetes</outputDirectory>
                            <artifactItems>
                                <artifactItem>
                                    <groupId>io.kubernetes</groupId>
                                    <artifactId>client-java-api</artifactId>
                                    <version>26.0.0</version>
                                    <destFileName>1.35.jar</destFileName>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>io.kubernetes</groupId>
                                    <artifactId>client-java-api</artifactId>
                                    <version>27.0.1</version>
                                    <destFileName>1.36.jar</destFileName>
                                </artifactItem>
                            </artifactItems>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- Only the long simulations repay the optimizing compiler, and even they do not repay deep inlining. -->
            <id>long-simulations</id>
            <activation>
                <property>
                    <name>warren.long</name>
                    <value>true</value>
                </property>
            </activation>
            <properties>
                <test.compiler>-XX:MaxInlineLevel=5 -XX:FreqInlineSize=60 -XX:InlineSmallCode=700 -XX:Tier4InvocationThreshold=20000 -XX:Tier4CompileThreshold=60000</test.compiler>
            </properties>
        </profile>
        <profile>
            <!-- ChaosIT runs these two programs. The dependencies only make Maven build them first. -->
            <id>examples</id>
            <properties>
                <test.examples>true</test.examples>
                <!-- Beside the load of other modules, a shop does not start within its two minutes. -->
                <test.alone>true</test.alone>
            </properties>
            <dependencies>
                <dependency>
                    <groupId>com.example</groupId>
                    <artifactId>shop</artifactId>
                    <version>1.0-SNAPSHOT</version>
                    <type>pom</type>
                    <scope>test</scope>
                    <exclusions>
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>
                <dependency>
                    <groupId>com.example</groupId>
                    <artifactId>loyalty</artifactId>
                    <version>1.0-SNAPSHOT</version>
                    <type>pom</type>
                    <scope>test</scope>
                    <exclusions>
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>
