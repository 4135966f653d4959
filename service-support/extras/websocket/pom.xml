<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.warren</groupId>
        <artifactId>warren-extras</artifactId>
        <version>0.1.0-SNAPSHOT</version>
    </parent>
    <artifactId>warren-websocket</artifactId>
    <name>Warren: WebSocket live feed</name>
    <description>Serves the live event feed over WebSocket, where a client can change its filter without reconnecting.</description>

    <properties>
        <module.name>dev.warren.extras.websocket</module.name>
    </properties>
</project>
