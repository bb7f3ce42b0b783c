<resource-agent name="fence_dummy">
  <longdesc>description</longdesc>
  <vendor-url>http://www.example.com</vendor-url>
  <parameters>
    <parameter name="action" unique="0" required="0">
      <getopt mixed="-o, --action=[action]"/>
      <content type="string" default="reboot"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="random_sleep_range" unique="0" required="0">
      <getopt mixed="--random_sleep_range=[seconds]"/>
      <content type="string"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="status_file" unique="0" required="0">
      <getopt mixed="--status-file=[file]"/>
      <content type="string" default="/tmp/fence_dummy.status"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="type" unique="0" required="0">
      <getopt mixed="--type=[type]"/>
      <content type="string" default="file"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="quiet" unique="0" required="0">
      <getopt mixed="-q, --quiet"/>
      <content type="boolean"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="verbose" unique="0" required="0">
      <getopt mixed="-v, --verbose"/>
      <content type="boolean"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="verbose_level" unique="0" required="0">
      <getopt mixed="--verbose-level"/>
      <content type="integer"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="debug" unique="0" required="0" deprecated="1">
      <getopt mixed="-D, --debug-file=[debugfile]"/>
      <content type="string"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="debug_file" unique="0" required="0" obsoletes="debug">
      <getopt mixed="-D, --debug-file=[debugfile]"/>
      <content type="string"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="version" unique="0" required="0">
      <getopt mixed="-V, --version"/>
      <content type="boolean"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="help" unique="0" required="0">
      <getopt mixed="-h, --help"/>
      <content type="boolean"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="plug_separator" unique="0" required="0">
      <getopt mixed="--plug-separator=[char]"/>
      <content type="string" default=","/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="delay" unique="0" required="0">
      <getopt mixed="--delay=[seconds]"/>
      <content type="second" default="0"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="disable_timeout" unique="0" required="0">
      <getopt mixed="--disable-timeout=[true/false]"/>
      <content type="string"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="login_timeout" unique="0" required="0">
      <getopt mixed="--login-timeout=[seconds]"/>
      <content type="second" default="5"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="power_timeout" unique="0" required="0">
      <getopt mixed="--power-timeout=[seconds]"/>
      <content type="second" default="20"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="power_wait" unique="0" required="0">
      <getopt mixed="--power-wait=[seconds]"/>
      <content type="second" default="0"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="shell_timeout" unique="0" required="0">
      <getopt mixed="--shell-timeout=[seconds]"/>
      <content type="second" default="3"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="stonith_status_sleep" unique="0" required="0">
      <getopt mixed="--stonith-status-sleep=[seconds]"/>
      <content type="second" default="1"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
    <parameter name="retry_on" unique="0" required="0">
      <getopt mixed="--retry-on=[attempts]"/>
      <content type="integer" default="1"/>
      <shortdesc lang="en">description</shortdesc>
    </parameter>
  </parameters>
  <actions>
    <action name="on" automatic="0"/>
    <action name="off"/>
    <action name="reboot"/>
    <action name="status"/>
    <action name="monitor"/>
    <action name="metadata"/>
    <action name="manpage"/>
    <action name="validate-all"/>
    <action name="stop" timeout="20s"/>
    <action name="start" timeout="20s"/>
  </actions>
</resource-agent>
