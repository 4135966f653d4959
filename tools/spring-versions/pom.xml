<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <!-- It has no parent, so that Spring Boot and Spring Cloud manage every version, as it does in an application. -->
    <groupId>dev.warren</groupId>
    <artifactId>spring-versions</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <packaging>pom</packaging>
    <name>Warren: Spring Boot versions</name>
    <description>Runs examples/spring-boot and the tests in src/ on each supported version of Spring Boot.</description>

    <!--
        An application's BOM can select older libraries than Warren is compiled against, so each series checks that
        every method that Warren calls exists. The series between the oldest and the newest otherwise only start the
        example and handle an event, except with -Dwarren.long=true.
    -->
    <modules>
        <module>3.4</module>
        <module>3.5</module>
        <module>4.0</module>
        <module>4.1</module>
        <module>4.2</module>
    </modules>

    <properties>
        <!-- ./warren test asks for huge pages where Linux provides them. -->
        <test.pages />
        <!-- Each module overrides these with the first releases of its series, which select the oldest libraries. -->
        <boot.version>4.2.0</boot.version>
        <cloud.version>2026.0.0</cloud.version>
        <boot.rabbit>spring-boot-starter-amqp</boot.rabbit>
        <boot.flyway>spring-boot-starter-flyway</boot.flyway>
        <boot.liquibase.group>org.springframework.boot</boot.liquibase.group>
        <boot.liquibase>spring-boot-starter-liquibase</boot.liquibase>
        <boot.liquibase.version>${boot.version}</boot.liquibase.version>

        <!-- The oldest and the newest version override these to run all tests. -->
        <tests.included>**/OrdersTest.java,**/LinkageTest.java</tests.included>
        <skipITs>true</skipITs>
        <!-- The example's readiness group needs the probes, which Spring Boot 4 enables by default. -->
        <tests.jvm>-Xmx384m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=256m -XX:MetaspaceSize=256m ${test.pages} -Dmanagement.endpoint.health.probes.enabled=true</tests.jvm>

        <example>${project.basedir}/../../../examples/spring-boot</example>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <maven.compiler.release>25</maven.compiler.release>
        <maven.compiler.parameters>true</maven.compiler.parameters>
        <maven.install.skip>true</maven.install.skip>
        <maven.deploy.skip>true</maven.deploy.skip>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>org.springframework.boot</groupId>
                <artifactId>spring-boot-dependencies</artifactId>
                <version>${boot.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <!-- It selects versions for the whole application, such as that of Resilience4j. -->
                <groupId>org.springframework.cloud</groupId>
                <artifactId>spring-cloud-dependencies</artifactId>
                <version>${cloud.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <dependencies>
        <dependency>
            <groupId>dev.warren</groupId>
            <artifactId>warren-spring-boot</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>dev.warren</groupId>
            <artifactId>warren-console</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-web</artifactId>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-actuator</artifactId>
        </dependency>
        <dependency>
            <!-- The example sets warren.console.spans. -->
            <groupId>io.opentelemetry</groupId>
            <artifactId>opentelemetry-sdk-trace</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.warren</groupId>
            <artifactId>warren-testkit</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>dev.warren</groupId>
            <artifactId>warren-fixtures</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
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
        <dependency>
            <groupId>org.awaitility</groupId>
            <artifactId>awaitility</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <sourceDirectory>${example}/src/main/java</sourceDirectory>
        <resources>
            <resource>
                <directory>${example}/src/main/resources</directory>
            </resource>
        </resources>
        <pluginManagement>
            <plugins>
                <plugin>
                    <artifactId>maven-compiler-plugin</artifactId>
                    <version>3.16.0</version>
                    <executions>
                        <execution>
                            <id>default-testCompile</id>
                            <configuration>
                                <compileSourceRoots>
                                    <root>${example}/src/test/java</root>
                                    <root>${project.basedir}/../src/test/java</root>
                                </compileSourceRoots>
                            </configuration>
                        </execution>
                    </executions>
                </plugin>
                <plugin>
                    <artifactId>maven-surefire-plugin</artifactId>
                    <version>3.7.0</version>
                    <configuration>
                        <argLine>${tests.jvm} -Dboot.version=${boot.version}</argLine>
                        <includes>
                            <include>${tests.included}</include>
                        </includes>
                    </configuration>
                </plugin>
            </plugins>
        </pluginManagement>
        <plugins>
            <plugin>
                <!-- Runs BesideOtherStartersIT, which needs a class path of its own. -->
                <artifactId>maven-failsafe-plugin</artifactId>
                <version>3.7.0</version>
                <configuration>
                    <skipTests>${skipTests}</skipTests>
                    <argLine>${tests.jvm} -Dliquibase.analytics.enabled=false</argLine>
                    <classesDirectory>${project.build.outputDirectory}</classesDirectory>
                    <additionalClasspathElements>${project.basedir}/../src/test/beside</additionalClasspathElements>
                    <additionalClasspathDependencies>
                        <dependency>
                            <groupId>org.springframework.boot</groupId>
                            <artifactId>spring-boot-starter-amqp</artifactId>
                            <version>${boot.version}</version>
                        </dependency>
                        <dependency>
                            <groupId>org.springframework.boot</groupId>
                            <artifactId>${boot.rabbit}</artifactId>
                            <version>${boot.version}</version>
                        </dependency>
                        <dependency>
                            <groupId>org.springframework.boot</groupId>
                            <artifactId>${boot.flyway}</artifactId>
                            <version>${boot.version}</version>
                        </dependency>
                        <dependency>
                            <groupId>${boot.liquibase.group}</groupId>
                            <artifactId>${boot.liquibase}</artifactId>
                            <version>${boot.liquibase.version}</version>
                        </dependency>
                    </additionalClasspathDependencies>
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
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>long</id>
            <activation>
                <property>
                    <name>warren.long</name>
                    <value>true</value>
                </property>
            </activation>
            <properties>
                <tests.included>**/*Test.java</tests.included>
                <skipITs>false</skipITs>
            </properties>
        </profile>
    </profiles>
</project>
