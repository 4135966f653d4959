<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.warren</groupId>
        <artifactId>warren-extras</artifactId>
        <version>0.1.0-SNAPSHOT</version>
    </parent>
    <artifactId>warren-logs</artifactId>
    <name>Warren: log export</name>
    <description>Exports logs over OTLP to a collector such as Loki.</description>

    <properties>
        <module.name>dev.warren.extras.logs</module.name>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.opentelemetry.proto</groupId>
            <artifactId>opentelemetry-proto</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
