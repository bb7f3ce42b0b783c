<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Size limits only. Spotless checks formatting, and Error Prone looks for bugs. -->
<module name="Checker">
    <property name="severity" value="error"/>
    <module name="FileLength">
        <property name="max" value="800"/>
    </module>
    <module name="TreeWalker">
        <module name="MethodLength">
            <property name="max" value="70"/>
            <property name="countEmpty" value="false"/>
        </module>
        <module name="ParameterNumber">
            <property name="max" value="8"/>
        </module>
        <module name="RecordComponentNumber">
            <property name="max" value="40"/>
        </module>
    </module>
</module>
