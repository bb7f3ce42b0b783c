<?xml version="1.0" encoding="UTF-8"?>
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/web-app_6_1.xsd" version="6.1" metadata-complete="true">
    <display-name>PROGRES</display-name>
    <!-- No library brings pages of its own: nothing is searched for at the start. -->
    <absolute-ordering/>

    <listener>
        <listener-class>io.aplomb.progres.web.Site</listener-class>
    </listener>

    <servlet>
        <servlet-name>home</servlet-name>
        <servlet-class>io.aplomb.progres.web.HomeServlet</servlet-class>
    </servlet>
    <servlet>
        <servlet-name>register</servlet-name>
        <servlet-class>io.aplomb.progres.web.RegisterServlet</servlet-class>
        <multipart-config>
            <!-- A file a little too large is refused with a page; what is much larger, by the container. -->
            <max-file-size>4194304</max-file-size>
            <max-request-size>4259840</max-request-size>
            <file-size-threshold>4194304</file-size-threshold>
        </multipart-config>
    </servlet>
    <servlet>
        <servlet-name>status</servlet-name>
        <servlet-class>io.aplomb.progres.web.StatusServlet</servlet-class>
    </servlet>
    <servlet>
        <servlet-name>document</servlet-name>
        <servlet-class>io.aplomb.progres.web.DocumentServlet</servlet-class>
    </servlet>
    <servlet>
        <servlet-name>health</servlet-name>
        <servlet-class>io.aplomb.progres.web.HealthServlet</servlet-class>
    </servlet>
    <servlet>
        <servlet-name>count</servlet-name>
        <servlet-class>io.aplomb.progres.web.CountServlet</servlet-class>
    </servlet>
    <servlet>
        <servlet-name>audit</servlet-name>
        <servlet-class>io.aplomb.progres.web.AuditServlet</servlet-class>
    </servlet>

    <servlet-mapping>
        <servlet-name>home</servlet-name>
        <url-pattern/>
        <url-pattern>/not-found</url-pattern>
    </servlet-mapping>
    <servlet-mapping>
        <servlet-name>register</servlet-name>
        <url-pattern>/register/*</url-pattern>
    </servlet-mapping>
    <servlet-mapping>
        <servlet-name>status</servlet-name>
        <url-pattern>/status</url-pattern>
    </servlet-mapping>
    <servlet-mapping>
        <servlet-name>document</servlet-name>
        <url-pattern>/document</url-pattern>
    </servlet-mapping>
    <servlet-mapping>
        <servlet-name>health</servlet-name>
        <url-pattern>/health</url-pattern>
        <url-pattern>/alive</url-pattern>
    </servlet-mapping>
    <servlet-mapping>
        <servlet-name>count</servlet-name>
        <url-pattern>/count</url-pattern>
    </servlet-mapping>
    <servlet-mapping>
        <servlet-name>audit</servlet-name>
        <url-pattern>/health/documents</url-pattern>
    </servlet-mapping>

    <session-config>
        <session-timeout>30</session-timeout>
        <cookie-config>
            <http-only>true</http-only>
            <attribute>
                <attribute-name>SameSite</attribute-name>
                <attribute-value>Lax</attribute-value>
            </attribute>
        </cookie-config>
        <tracking-mode>COOKIE</tracking-mode>
    </session-config>

    <error-page>
        <error-code>404</error-code>
        <location>/not-found</location>
    </error-page>
</web-app>
