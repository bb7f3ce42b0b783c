<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.aplomb</groupId>
        <artifactId>aplomb</artifactId>
        <version>1.0.0-rc4</version>
    </parent>

    <artifactId>aplomb-app</artifactId>
    <description>The entry point, the command table and the executable jar.</description>

    <properties>
        <!-- The launcher overrides this, and renames the jar when it is complete. -->
        <aplomb.jar>aplomb.jar</aplomb.jar>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-host</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-balancer-runtime</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-cache-runtime</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-virtual-ip-runtime</artifactId>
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
            <artifactId>aplomb-doctor</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-daemon</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-platform-runtime</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-lab-runtime</artifactId>
        </dependency>
        <dependency>
            <groupId>io.aplomb</groupId>
            <artifactId>aplomb-testkit</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- MariaDB Connector/J is under the LGPL. It stays a jar of its own, which users can replace. -->
                        <id>connector</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>copy</goal>
                        </goals>
                        <configuration>
                            <artifactItems>
                                <artifactItem>
                                    <groupId>org.mariadb.jdbc</groupId>
                                    <artifactId>mariadb-java-client</artifactId>
                                </artifactItem>
                            </artifactItems>
                            <outputDirectory>${project.build.directory}</outputDirectory>
                            <stripVersion>true</stripVersion>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-shade-plugin</artifactId>
                <executions>
                    <execution>
                        <id>one-jar</id>
                        <phase>package</phase>
                        <goals>
                            <goal>shade</goal>
                        </goals>
                        <configuration>
                            <skip>${aplomb.jar.skip}</skip>
                            <artifactSet>
                                <excludes>
                                    <exclude>org.mariadb.jdbc:*</exclude>
                                </excludes>
                            </artifactSet>
                            <outputFile>${project.build.directory}/${aplomb.jar}</outputFile>
                            <createDependencyReducedPom>false</createDependencyReducedPom>
                            <transformers>
                                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                                    <mainClass>io.aplomb.app.Main</mainClass>
                                    <manifestEntries>
                                        <Class-Path>mariadb-java-client.jar</Class-Path>
                                        <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                                        <Multi-Release>true</Multi-Release>
                                    </manifestEntries>
                                </transformer>
                                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
                                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer"/>
                            </transformers>
                            <filters>
                                <filter>
                                    <artifact>org.webjars.npm:*</artifact>
                                    <includes>
                                        <!-- The files that io.aplomb.console.pages.Pages serves. -->
                                        <include>META-INF/resources/webjars/*/*/LICENSE</include>
                                        <include>META-INF/resources/webjars/lit-html/*/lit-html.js</include>
                                        <include>META-INF/resources/webjars/uplot/*/dist/uPlot.esm.js</include>
                                        <include>META-INF/resources/webjars/uplot/*/dist/uPlot.min.css</include>
                                    </includes>
                                </filter>
                                <filter>
                                    <artifact>org.apache.ratis:ratis-common</artifact>
                                    <excludes>
                                        <!-- cluster/runtime has a replacement. -->
                                        <exclude>org/apache/ratis/util/AtomicFileOutputStream.class</exclude>
                                    </excludes>
                                </filter>
                                <filter>
                                    <artifact>*:*</artifact>
                                    <excludes>
                                        <exclude>META-INF/*.SF</exclude>
                                        <exclude>META-INF/*.DSA</exclude>
                                        <exclude>META-INF/*.RSA</exclude>
                                        <exclude>META-INF/MANIFEST.MF</exclude>
                                        <exclude>META-INF/INDEX.LIST</exclude>
                                        <exclude>META-INF/helidon/**</exclude>
                                        <exclude>META-INF/maven/**</exclude>
                                        <exclude>META-INF/proguard/**</exclude>
                                        <exclude>META-INF/native-image/**</exclude>
                                        <exclude>META-INF/native/*.dll</exclude>
                                        <exclude>META-INF/native/*.jnilib</exclude>
                                        <exclude>META-INF/native/*.dylib</exclude>
                                        <exclude>META-INF/io.netty.versions.properties</exclude>
                                        <!-- Ratis's shaded Netty runs without native libraries: the store has little traffic. -->
                                        <exclude>META-INF/native/liborg_apache_ratis_*</exclude>
                                        <exclude>META-INF/native/org_apache_ratis_*</exclude>
                                        <exclude>module-info.class</exclude>
                                        <exclude>META-INF/versions/*/module-info.class</exclude>
                                    </excludes>
                                </filter>
                            </filters>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
