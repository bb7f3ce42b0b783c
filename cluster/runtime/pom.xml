<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.aplomb</groupId>
        <artifactId>aplomb</artifactId>
        <version>1.0.0-rc4</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>aplomb-cluster-runtime</artifactId>
    <description>Cluster: replicated store, heartbeats, resource agents, watchdog, and the cluster commands.</description>

    <properties>
        <!-- Without the optimizing compiler, the arithmetic of certificates and TLS is several times slower. -->
        <test.jvm.options>${test.jvm.optimized}</test.jvm.options>
        <!-- All stores in a JVM share the threads of gRPC, and each node starts a second JVM as its watchdog. -->
        <test.classes.mode>same_thread</test.classes.mode>
        <forkCount>${test.forks.waiting}</forkCount>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-base</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-linux</artifactId>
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
            <artifactId>aplomb-cluster-core</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
        <dependency>
            <groupId>org.apache.ratis</groupId>
            <artifactId>ratis-server</artifactId>
        </dependency>
        <dependency>
            <groupId>org.apache.ratis</groupId>
            <artifactId>ratis-grpc</artifactId>
        </dependency>
        <dependency>
            <groupId>org.apache.ratis</groupId>
            <artifactId>ratis-metrics-default</artifactId>
        </dependency>
        <dependency>
            <groupId>org.bouncycastle</groupId>
            <artifactId>bcpkix-jdk18on</artifactId>
        </dependency>
        <dependency>
            <groupId>com.google.code.gson</groupId>
            <artifactId>gson</artifactId>
        </dependency>
        <dependency>
            <groupId>com.google.protobuf</groupId>
            <artifactId>protobuf-javalite</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-testkit</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-lab-core</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>io.github.ascopes</groupId>
                <artifactId>protobuf-maven-plugin</artifactId>
            </plugin>
        </plugins>
    </build>
</project>
