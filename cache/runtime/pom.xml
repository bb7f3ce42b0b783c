<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.aplomb</groupId>
        <artifactId>aplomb</artifactId>
        <version>1.0.0-rc4</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>aplomb-cache-runtime</artifactId>
    <description>HTTP cache: the object store and the state machines, in the load balancer's data path.</description>

    <dependencies>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-cache-core</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-balancer-runtime</artifactId>
        </dependency>
        <dependency>
            <groupId>com.github.ben-manes.caffeine</groupId>
            <artifactId>caffeine</artifactId>
        </dependency>
        <dependency>
            <groupId>com.google.code.gson</groupId>
            <artifactId>gson</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-testkit</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
