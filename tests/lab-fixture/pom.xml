<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.aplomb</groupId>
        <artifactId>aplomb</artifactId>
        <version>1.0.0-rc1</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>aplomb-lab-fixture</artifactId>
    <description>Bare network namespaces for the tests of other modules. Not shipped.</description>

    <dependencies>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-lab-core</artifactId>
        </dependency>
    </dependencies>
</project>
