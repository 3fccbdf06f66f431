<?xml version="1.0" encoding="UTF-8"?>
<!-- A project of its own. Run ./rensa install once, then mvn test here or in a copy of this folder.
     The empty .mvn/jvm.config keeps Maven from using the options of the checkout, which need JDK 25. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <groupId>example</groupId>
    <artifactId>cafe</artifactId>
    <version>1.0</version>

    <properties>
        <maven.compiler.release>17</maven.compiler.release>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <rensa.version>0.9.0-SNAPSHOT</rensa.version>
        <exec.mainClass>example.Cafe</exec.mainClass>
    </properties>

    <dependencies>
        <dependency>
            <groupId>dev.rensa</groupId>
            <artifactId>rensa-client</artifactId>
            <version>${rensa.version}</version>
        </dependency>
        <dependency>
            <groupId>dev.rensa</groupId>
            <artifactId>rensa-client-junit</artifactId>
            <version>${rensa.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <version>6.1.3</version>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-compiler-plugin</artifactId>
                <version>3.16.0</version>
            </plugin>
            <plugin>
                <artifactId>maven-surefire-plugin</artifactId>
                <version>3.7.0</version>
            </plugin>
            <!-- mvn compile exec:java runs the program against the network of ./rensa up. -->
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>exec-maven-plugin</artifactId>
                <version>3.8.1</version>
            </plugin>
        </plugins>
    </build>
</project>
