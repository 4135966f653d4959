<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.warren</groupId>
        <artifactId>warren</artifactId>
        <version>0.1.0-SNAPSHOT</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>warren-protobuf</artifactId>
    <name>Warren: Protobuf</name>
    <description>Protobuf encoding for events and requests, with message types derived from their JSON Schemas.</description>

    <properties>
        <module.name>dev.warren.extras.protobuf</module.name>
    </properties>

    <dependencies>
        <dependency>
            <groupId>dev.warren</groupId>
            <artifactId>warren-messaging</artifactId>
        </dependency>
        <dependency>
            <groupId>com.google.protobuf</groupId>
            <artifactId>protobuf-java</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.warren</groupId>
            <artifactId>events-schema</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- Another implementation, which knows the .proto files only. -->
        <dependency>
            <groupId>com.squareup.wire</groupId>
            <artifactId>wire-schema-jvm</artifactId>
            <version>${wire.version}</version>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
