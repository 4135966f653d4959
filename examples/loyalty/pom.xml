<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.micronaut.platform</groupId>
        <artifactId>micronaut-parent</artifactId>
        <version>4.10.8</version>
        <relativePath/>
    </parent>
    <groupId>com.example</groupId>
    <artifactId>loyalty</artifactId>
    <version>1.0-SNAPSHOT</version>

    <properties>
        <jdk.version>25</jdk.version>
        <release.version>25</release.version>
        <exec.mainClass>com.example.loyalty.Application</exec.mainClass>
        <micrometer.version>1.18.1</micrometer.version>
        <warren.version>0.1.0-SNAPSHOT</warren.version>
        <!-- Otherwise the shaded jar of the last build is shaded again, with the libraries of that time. -->
        <maven.jar.forceCreation>true</maven.jar.forceCreation>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <!-- The version of the shop's services. The property alone would leave the Prometheus registry behind. -->
                <groupId>io.micrometer</groupId>
                <artifactId>micrometer-bom</artifactId>
                <version>${micrometer.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <dependencies>
        <dependency>
            <groupId>dev.warren</groupId>
            <artifactId>warren-micronaut-starter</artifactId>
            <version>${warren.version}</version>
        </dependency>
        <dependency>
            <groupId>dev.warren</groupId>
            <artifactId>warren-console</artifactId>
            <version>${warren.version}</version>
        </dependency>
        <dependency>
            <!-- Only for TLS: the version that the Micronaut platform manages trusts every certificate. -->
            <groupId>com.rabbitmq</groupId>
            <artifactId>amqp-client</artifactId>
            <version>5.39.0</version>
        </dependency>
        <dependency>
            <groupId>io.micronaut</groupId>
            <artifactId>micronaut-http-server-netty</artifactId>
        </dependency>
        <dependency>
            <groupId>io.micronaut</groupId>
            <artifactId>micronaut-jackson-databind</artifactId>
        </dependency>
        <dependency>
            <groupId>io.micronaut.sql</groupId>
            <artifactId>micronaut-jdbc-hikari</artifactId>
        </dependency>
        <dependency>
            <groupId>io.micronaut</groupId>
            <artifactId>micronaut-management</artifactId>
        </dependency>
        <dependency>
            <groupId>io.micronaut.micrometer</groupId>
            <artifactId>micronaut-micrometer-registry-prometheus</artifactId>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
        </dependency>

        <dependency>
            <!-- Only for warren.console.spans. -->
            <groupId>io.opentelemetry</groupId>
            <artifactId>opentelemetry-sdk-trace</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.warren</groupId>
            <artifactId>warren-testkit</artifactId>
            <version>${warren.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <!-- The test kit's version: the one that the Micronaut platform manages cannot connect to Docker Engine 29. -->
            <groupId>org.testcontainers</groupId>
            <artifactId>testcontainers</artifactId>
            <version>2.0.5</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>io.micronaut.maven</groupId>
                <artifactId>micronaut-maven-plugin</artifactId>
            </plugin>
        </plugins>
    </build>
</project>
