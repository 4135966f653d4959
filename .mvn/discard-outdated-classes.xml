<?xml version="1.0" encoding="UTF-8"?>
<!--
    Deletes a module's classes if a POM, a dependency or the list of its sources and resources has changed since they were built.
    The root POM runs these targets before it copies the resources.
-->
<project xmlns:if="ant:if">
    <dirname property="here" file="${ant.file}" />

    <macrodef name="discard-if-outdated">
        <attribute name="output" />
        <attribute name="goal" default="testCompile" />
        <attribute name="scope" />
        <attribute name="classpath" />
        <element name="own-classes" optional="true" />
        <sequential>
            <local name="outdated" />
            <local name="checked" />
            <!-- This file does not run in a module's first build, because Ant's plugin would download the test dependencies. -->
            <condition property="checked" value="@{output}.checked" else="${project.build.directory}/maven-status/maven-compiler-plugin/@{goal}">
                <available file="@{output}.checked" />
            </condition>
            <condition property="outdated">
                <not>
                    <uptodate targetfile="${checked}">
                        <srcresources>
                            <fileset dir="${here}/.." includes="pom.xml,.mvn/openapi.properties" />
                            <fileset dir="${basedir}" includes="pom.xml" />
                            <fileset file="${basedir}/../pom.xml" erroronmissingdir="false" />
                            <!-- A folder's time changes when a file is added, renamed or deleted. -->
                            <dirset dir="${basedir}/src" includes="@{scope}/**" />
                            <restrict>
                                <path refid="@{classpath}" />
                                <type type="file" />
                            </restrict>
                            <own-classes />
                        </srcresources>
                    </uptodate>
                </not>
            </condition>
            <delete dir="@{output}" if:set="outdated" />
            <touch file="@{output}.checked" mkdirs="true" />
        </sequential>
    </macrodef>

    <target name="main">
        <discard-if-outdated output="${project.build.outputDirectory}" goal="compile" scope="main" classpath="maven.compile.classpath" />
    </target>

    <target name="test">
        <discard-if-outdated output="${project.build.directory}/checked-classes" scope="main" classpath="maven.compile.classpath" />
        <discard-if-outdated output="${project.build.testOutputDirectory}" scope="test" classpath="maven.test.classpath">
            <own-classes>
                <fileset dir="${project.build.outputDirectory}" includes="**/*.class" erroronmissingdir="false" />
            </own-classes>
        </discard-if-outdated>
    </target>
</project>
