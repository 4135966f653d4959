<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.warren</groupId>
        <artifactId>warren</artifactId>
        <version>0.1.0-SNAPSHOT</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>warren-fake-stripe</artifactId>
    <name>Warren: fake Stripe</name>
    <description>A local server that answers the part of Stripe's API that the shop uses, for tests and development.</description>

    <properties>
        <module.name>dev.warren.local.stripe</module.name>
    </properties>

    <dependencies>
        <dependency>
            <groupId>dev.warren</groupId>
            <artifactId>warren-testkit</artifactId>
        </dependency>
    </dependencies>
</project>
