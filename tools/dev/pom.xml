<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.warren</groupId>
        <artifactId>warren</artifactId>
        <version>0.1.0-SNAPSHOT</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>dev</artifactId>
    <name>Warren: daily tools</name>
    <description>What people use every day: start the whole and stop it, show it, place orders, record and replay, check the books, write the documents.</description>

    <dependencies>
        <!-- Before the services: their libraries are built, and their types are known, when this module is. -->
        <dependency>
            <groupId>dev.warren</groupId>
            <artifactId>order-service</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.warren</groupId>
            <artifactId>user-service</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.warren</groupId>
            <artifactId>payment-service</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.warren</groupId>
            <artifactId>notification-service</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.warren</groupId>
            <artifactId>events-schema</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.warren</groupId>
            <artifactId>messaging</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.warren</groupId>
            <artifactId>warren-testkit</artifactId>
            <exclusions>
                <!-- What runs here drives Docker by its own command; containers of tests are another matter. -->
                <exclusion>
                    <groupId>org.testcontainers</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>info.picocli</groupId>
            <artifactId>picocli</artifactId>
        </dependency>
        <dependency>
            <groupId>me.tongfei</groupId>
            <artifactId>progressbar</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.datatype</groupId>
            <artifactId>jackson-datatype-jsr310</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.dataformat</groupId>
            <artifactId>jackson-dataformat-yaml</artifactId>
        </dependency>
        <dependency>
            <groupId>com.rabbitmq</groupId>
            <artifactId>amqp-client</artifactId>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
        </dependency>
        <dependency>
            <groupId>org.testcontainers</groupId>
            <artifactId>testcontainers-rabbitmq</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
