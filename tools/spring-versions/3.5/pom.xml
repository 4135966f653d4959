<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.warren</groupId>
        <artifactId>spring-versions</artifactId>
        <version>0.1.0-SNAPSHOT</version>
    </parent>
    <artifactId>spring-version-3.5</artifactId>

    <properties>
        <boot.version>3.5.0</boot.version>
        <cloud.version>2025.0.0</cloud.version>
        <!-- This version has no starters for Flyway and Liquibase, and Warren's starter already brings Flyway. -->
        <boot.flyway>spring-boot-starter-jdbc</boot.flyway>
        <boot.liquibase.group>org.liquibase</boot.liquibase.group>
        <boot.liquibase>liquibase-core</boot.liquibase>
        <boot.liquibase.version>4.31.1</boot.liquibase.version>
    </properties>
</project>
