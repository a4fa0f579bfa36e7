# `./dev real --servers`: checks that third-party servers repeat exactly in virtual time.
# shellcheck disable=SC2154 # ./dev and the other files of tools/ set the shared variables

# The build writes beside its project, so it gets a copy.
build_dotnet_echo() (
  export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1
  cd "$WAVETANK_SERVERS" && mkdir -p echo-source && cp "$OLDPWD"/tests/tester/supervisor/servers/dotnet/* echo-source &&
    dotnet/lib/dotnet/dotnet build echo-source --source echo-source --disable-build-servers --output echo
)

# Installs what the scripts of tests/tester/supervisor/servers run.
with_servers() {
  local source=tests/tester/supervisor/servers/pulsar pulsar=$WAVETANK_SERVERS/pulsar
  from_conda_forge "$WAVETANK_SERVERS/etcd" etcd=3.4.16 &&
    from_conda_forge "$WAVETANK_SERVERS/mysql" mysql-server=9.6.0 mysql-client=9.6.0 &&
    from_conda_forge "$WAVETANK_SERVERS/dotnet" dotnet-sdk=10.0.401 &&
    step "building a .NET program" build_dotnet_echo || return
  if [[ ! $pulsar/libs -nt $source/pom.xml ]]; then
    rm -rf "$pulsar"
    step "installing Pulsar" mvn --batch-mode -f "$source/pom.xml" dependency:copy-dependencies \
      -DoutputDirectory="$pulsar/partial" && mv "$pulsar/partial" "$pulsar/libs" || return
  fi
  step "building a client of Pulsar" javac -proc:none -cp "$pulsar/libs/*" -d "$pulsar/classes" "$source/RoundTrip.java"
}

real_servers() {
  local -x WAVETANK_SERVERS=$PWD/build/real/servers PATH=$PATH:/usr/sbin
  need "${packages[@]}" curl && with_maven && with_servers || return
  compile release "the supervisor's tests" supervisor_test || return 1
  step "servers in virtual time" enabled_supervisor_tests "*the_server_${1-}*"
}
