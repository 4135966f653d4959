<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.warren</groupId>
        <artifactId>spring-versions</artifactId>
        <version>0.1.0-SNAPSHOT</version>
    </parent>
    <artifactId>spring-version-4.2</artifactId>

    <properties>
        <boot.version>4.2.0</boot.version>
        <!-- From this version on, spring-boot-starter-amqp is for AMQP 1.0. -->
        <boot.rabbit>spring-boot-starter-rabbitmq</boot.rabbit>
        <tests.included>**/*Test.java</tests.included>
        <skipITs>false</skipITs>
    </properties>
</project>
