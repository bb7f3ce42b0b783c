<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.aplomb</groupId>
        <artifactId>aplomb</artifactId>
        <version>1.0.0-rc4</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>aplomb-monitoring-runtime</artifactId>
    <description>Monitoring: probes, alerts, and the mon, availability, timeline and probe commands.</description>

    <dependencies>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-base</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-api</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-host</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-monitoring-core</artifactId>
        </dependency>
        <dependency>
            <groupId>com.google.code.gson</groupId>
            <artifactId>gson</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
        <dependency>
            <groupId>commons-codec</groupId>
            <artifactId>commons-codec</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-testkit</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
