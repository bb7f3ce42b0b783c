<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.aplomb</groupId>
        <artifactId>aplomb</artifactId>
        <version>1.0.0-rc3</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>aplomb-platform-runtime</artifactId>
    <description>The platform file: the commands init, plan, apply and drill.</description>

    <properties>
        <!-- The tests of interrupted operations run long enough for the optimizing compiler. -->
        <test.jvm.options>${test.jvm.optimized}</test.jvm.options>
    </properties>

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
            <artifactId>aplomb-linux</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-cluster-core</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-cluster-runtime</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-monitoring-runtime</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-console</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-doctor</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-daemon</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-platform-core</artifactId>
        </dependency>
        <dependency>
            <groupId>com.google.protobuf</groupId>
            <artifactId>protobuf-javalite</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-buffer</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
        <dependency>
            <groupId>org.mariadb.jdbc</groupId>
            <artifactId>mariadb-java-client</artifactId>
        </dependency>
        <dependency>
            <groupId>org.postgresql</groupId>
            <artifactId>postgresql</artifactId>
        </dependency>
        <!-- The driver's classes refer to these annotations, and javac warns if they are absent. -->
        <dependency>
            <groupId>org.checkerframework</groupId>
            <artifactId>checker-qual</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-testkit</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
