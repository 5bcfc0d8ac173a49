using SimGraph.Hosting;
using SimGraph.Hosting.Guest.Systems;
using SimGraph.Posix.Files;
using Xunit;
using static SimGraph.Tests.Hosting.Compose.ComposeFolder;

namespace SimGraph.Tests.Hosting.Compose;

public sealed class ComposeProgramTests : IDisposable
{
    private const string Runtime = "FROM mcr.microsoft.com/dotnet/aspnet:10.0\n";

    private readonly ComposeFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_folder_without_a_Dockerfile_runs_its_project_on_port_8080()
    {
        HostedProgram program = _folder.App($"{Head}    command: --name \"a b\" c\\ d ''").Program;
        Assert.Equal(_folder.PathOf("App/App.csproj"), program.Path);
        Assert.Equal(["--name", "a b", "c d", string.Empty], program.Arguments);
        Assert.Equal([new("ASPNETCORE_HTTP_PORTS", "8080"), new("DOTNET_RUNNING_IN_CONTAINER", "true")], program.Environment.ToArray());
    }

    [Fact]
    public void The_Dockerfile_of_a_solution_selects_the_project_its_variables_and_its_health_check()
    {
        _folder.Write("src/Api/Api.csproj", "<Project><AssemblyName>Shop.Api</AssemblyName></Project>");
        _folder.Write("old/Api/Api.csproj", "<Project><AssemblyName>Shop.Api</AssemblyName></Project>");
        _folder.Write("docker/api", """
            ARG VERSION=10.0
            FROM mcr.microsoft.com/dotnet/aspnet:${VERSION}-alpine AS base
            ARG MODE=fast
            ENV MODE=$MODE \
                # A comment may interrupt an instruction.
                TITLE="My shop"
            HEALTHCHECK --interval=5s --start-period=1m CMD curl -f http://localhost/up || exit 1
            FROM --platform=$BUILDPLATFORM mcr.microsoft.com/dotnet/sdk:10.0 AS build
            ENV HIDDEN=1
            WORKDIR /repo/src
            RUN <<END
            FROM nothing
            cd Api && dotnet publish -c Release -o /out
            END
            FROM base AS final
            env OLD two words
            ENTRYPOINT ["dotnet", "Shop.Api.dll"]
            CMD ["--default"]
            FROM nginx
            """);
        HostedService app = _folder.App("""
            services:
              app:
                build: { dockerfile: docker/api, target: final, args: { VERSION: 7.0, MODE: slow } }
                healthcheck: { retries: 7 }
            """);
        Assert.Equal(_folder.PathOf("src/Api/Api.csproj"), app.Program.Path);
        Assert.Equal(["--default"], app.Program.Arguments);
        Assert.Equal(
            ["ASPNETCORE_URLS=http://+:80", "DOTNET_RUNNING_IN_CONTAINER=true", "MODE=slow", "OLD=two words", "TITLE=My shop"],
            app.Program.Environment.Select(static variable => $"{variable.Key}={variable.Value}"));
        Assert.Equal(new HealthCheck("http://localhost:80/up") { Interval = TimeSpan.FromSeconds(5), Retries = 7 }, app.Health);
    }

    [Theory]
    [InlineData("ENTRYPOINT [\"dotnet\", \"App.dll\", \"a\"]\nCMD [\"b\"]", "command: [c]", "a c", false)]
    [InlineData("ENTRYPOINT [\"x\"]\nCMD [\"b\"]", "entrypoint: dotnet /app/App.dll a", "a", false)]
    [InlineData("CMD [\"dotnet\", \"App.dll\", \"a\"]", "command: dotnet exec App.dll b", "b", false)]
    [InlineData("ENV A=\"1 2\"\nENTRYPOINT exec dotnet App.dll $A > log 2>&1", "command: [ignored]", "1 2", false)]
    [InlineData("ENTRYPOINT [\"/usr/bin/tini\", \"--\", \"./App\"]", "command: a", "a", false)]
    [InlineData("CMD dotnet run -c Release --project App.csproj --urls u -- -c", "", "--urls u -c", false)]
    [InlineData("", "command: bash -c 'sleep 5 && dotnet App.dll a'", "a", true)]
    [InlineData("", "command: ./wait-for-it.sh db:5432 -- ./App a", "a", true)]
    [InlineData("ENTRYPOINT [\"/bin/bash\", \"/start.sh\"]", "command: b", "a b", true)]
    [InlineData("RUN dotnet publish App.csproj -p:AssemblyName=Other\nCMD dotnet Other.dll a", "", "a", true)]
    public void The_command_line_comes_from_the_image_and_the_service(string dockerfile, string key, string arguments, bool hasNote)
    {
        _folder.Write("App/Dockerfile", Runtime + dockerfile);
        _folder.Write("App/start.sh", "#!/bin/bash\n# Don't start early.\nsleep 5\nexec dotnet App.dll a \"$@\"\n");
        HostedSystem system = _folder.Load($"{Head}    {key}\n  test: {{ build: App/App.csproj }}");
        Assert.Equal(_folder.PathOf("App/App.csproj"), system.Services[1].Program.Path);
        Assert.Equal(arguments.Split(' '), system.Services[1].Program.Arguments);
        Assert.Equal(hasNote ? 1 : 0, system.Notes.Count);
    }

    [Theory]
    [InlineData(null, "", "/app /app")]
    [InlineData(null, "working_dir: /data", "/app /data")]
    [InlineData("WORKDIR /srv\nWORKDIR api\nCMD dotnet App.dll", "", "/srv/api /srv/api")]
    [InlineData("WORKDIR /src\nCMD dotnet /out/App.dll", "", "/out /out")]
    [InlineData("WORKDIR /data\nCMD /out/App", "volumes: [/data]", "/out /data")]
    public void The_program_starts_in_its_own_folder_unless_the_service_names_another(string? dockerfile, string key, string folders)
    {
        _folder.Write("Own/App.csproj", "<Project />");
        _folder.Write(dockerfile is null ? "Own/README" : "Own/Dockerfile", Runtime + dockerfile);
        HostedService app = _folder.App($"services:\n  app:\n    build: Own\n    {key}");
        Assert.Equal(folders, $"{app.ImageFolder} {app.WorkingFolder}");
    }

    [Fact]
    public void The_image_folder_leads_to_the_files_of_the_build()
    {
        _folder.Write("App/bin/App.dll", "MZ");
        _folder.Write("App/wwwroot/index.html", "<p>");
        _folder.Write("App/bin/App.staticwebassets.runtime.json", $$"""{ "ContentRoots": ["{{_folder.PathOf("App/wwwroot")}}"] }""");
        var mounts = new FolderMounts(ProgramMounts.Of(_folder.App(Head), _folder.PathOf("App/bin/App.dll")));
        Assert.Equal(_folder.PathOf("App/bin"), $"/{mounts.Find("app/rules.json")?.Source}");
        Assert.Equal(_folder.PathOf("App/wwwroot"), $"/{mounts.Find("app/wwwroot/index.html")?.Source}");
        Assert.Null(mounts.Find("other"));
    }

    [Fact]
    public void All_services_that_cannot_be_simulated_are_refused_in_one_message()
    {
        _folder.Write("web/Dockerfile", "FROM node:22\nCMD npm start");
        _folder.Write("compose.yaml", Head + """
                image: own
                depends_on: [db, web]
              worker: { image: own }
              db:
                image: mysql:9
              web: { build: web }
              lost: { build: lost }
              tools: { image: busybox, profiles: [debug] }
            """);
        Assert.Equal(
            """
            3 services cannot be simulated:
              compose.yaml:8: 'db' is the image mysql:9, which is in no folder of SIMGRAPH_IMAGES
              compose.yaml:9: 'web' runs 'npm start', which is not a .NET program of its build context
              compose.yaml:10: 'lost' is built from lost, which does not exist
            To run an image, write its archive with 'docker save -o FOLDER/NAME.tar IMAGE', and set SIMGRAPH_IMAGES=FOLDER.
            To run what is available, save these lines as an override file, and pass it after the other files:
              services:
                workload: { build: /bin/sleep, command: '1' }  # tests only the start and the stop; put your client here
              x-simgraph:
                workload: workload
                omit:  # or name a project, a program or another image in 'replace'
                  - db  # app may fail without it
                  - web  # app may fail without it
                  - lost
            """,
            _folder.ErrorOf(() => _folder.LoadFiles("compose.yaml")));

        _folder.Write("fix.yaml", "x-simgraph: { workload: worker, replace: { db: App/App.csproj }, omit: [web, lost] }");
        HostedSystem system = _folder.LoadFiles("compose.yaml", "fix.yaml");
        Assert.Equal(["app", "worker", "db"], system.Services.Select(static service => service.Name));
        Assert.Equal([new("db")], system.Services[0].DependsOn);
        Assert.All(system.Services, service => Assert.Equal(_folder.PathOf("App/App.csproj"), service.Program.Path));
    }

    [Theory]
    [InlineData("CMD dotnet run src/api.cs -- a")]
    [InlineData("CMD dotnet run --file src/api.cs a")]
    [InlineData("CMD dotnet src/api.cs a")]
    [InlineData("RUN dotnet publish -o /out src/api.cs\nCMD /out/api a")]
    public void A_Dockerfile_may_run_or_publish_a_single_source_file(string instructions)
    {
        _folder.Write("one/src/api.cs", string.Empty);
        _folder.Write("one/old/api.cs", string.Empty);
        _folder.Write("one/Dockerfile", Runtime + instructions);
        HostedProgram program = _folder.App("services: { app: { build: one } }").Program;
        Assert.Equal([_folder.PathOf("one/src/api.cs"), "a"], program.Arguments.Prepend(program.Path));
    }

    [Fact]
    public void A_Dockerfile_declares_volumes_and_refers_to_the_variables_of_its_base_image()
    {
        _folder.Write("App/Dockerfile", Runtime + """
            ENV DATA=/data A="$ASPNETCORE_HTTP_PORTS $APP_UID $PATH:/tools"
            VOLUME ["$DATA", "/my keys/"]
            VOLUME /logs cache
            CMD dotnet App.dll
            """);
        HostedService app = _folder.App($"{Head}    volumes: [./App:/logs]");
        Assert.Equal([new("/logs", _folder.PathOf("App")), new("/data"), new("/my keys"), new("/cache")], app.Volumes);
        Assert.Equal("8080 1654 /usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/tools", app.Program.Environment["A"]);
    }

    [Fact]
    public void A_replacement_and_its_upgrade_keep_the_settings_of_the_Dockerfile()
    {
        const string Text = "services: { app: { build: job } }\nx-simgraph: { replace: { app: App/App.csproj }, upgrade: { app: App } }";
        _folder.Write("job/Dockerfile", "FROM debian\nWORKDIR /srv/job\nENV A=kept\nVOLUME /data\nCMD sh job.sh");
        HostedService app = _folder.App(Text);
        Assert.Equal(("/srv/job", "kept", "kept"), (app.WorkingFolder, app.Program.Environment["A"], app.Upgrade!.Environment["A"]));
        Assert.Equal([new("/data")], app.Volumes);
        Assert.Empty(app.Program.Arguments);
        Assert.Contains("lacks the files that its Dockerfile copies", Assert.Single(_folder.Load(Text).Notes), StringComparison.Ordinal);

        _folder.Write("job/Dockerfile", "ENV A=lost");
        Assert.EndsWith("the Dockerfile has no FROM", Assert.Single(_folder.Load(Text).Notes), StringComparison.Ordinal);
    }

    [Fact]
    public void Ignored_keys_that_a_program_could_notice_share_one_note()
    {
        HostedSystem system = _folder.Load(Head + """
                read_only: true
                user: app
                tty: false
                labels: [a]
                deploy: { resources: { limits: { cpus: 1 } } }
            """);
        Assert.Equal(
            "1.yaml:4: 'read_only', 'user', 'limits' of 'app' have no effect in the simulator",
            _folder.Shorten(Assert.Single(system.Notes)));
    }

    [Fact]
    public void A_file_of_Aspire_runs_with_its_images_replaced_and_its_ports_unset()
    {
        _folder.Write(".env", "APP_IMAGE=\nAPP_PORT=\n");
        HostedProgram program = _folder.App("""
            services:
              app:
                image: "${APP_IMAGE}"
                environment:
                  HTTP_PORTS: "${APP_PORT}"
                  services__app__http__0: "http://app:${APP_PORT}"
            x-simgraph: { replace: { app: App } }
            """).Program;
        Assert.Equal(("8080", "http://app:8080"), (program.Environment["HTTP_PORTS"], program.Environment["services__app__http__0"]));
    }

    [Theory]
    [InlineData("[CMD, curl, -fsS, 'http://127.0.0.1:8080/health?a=1']", "http://localhost:8080/health?a=1")]
    [InlineData("curl --fail -H Accept:text/plain \"localhost:$${ASPNETCORE_HTTP_PORTS}/up\" || exit 1", "http://localhost:8080/up")]
    [InlineData("[CMD-SHELL, 'wget --no-verbose --tries=1 --spider http://app/up']", "http://app:80/up")]
    [InlineData("curl -s http://localhost:5000/up", "tcp://localhost:5000")]
    [InlineData("[CMD, nc, -z, -w, '3', 127.0.0.1, '6379']", "tcp://localhost:6379")]
    [InlineData("[CMD, bash, -c, ': > /dev/tcp/localhost/81']", "tcp://localhost:81")]
    [InlineData("exec 3<>/dev/tcp/localhost/81; printf 'GET /up HTTP/1.0\\n\\n' >&3", "http://localhost:81/up")]
    [InlineData("[NONE]", null)]
    public void Health_checks_are_recognized(string test, string? address)
    {
        HostedSystem system = _folder.Load($"{Head}    healthcheck:\n      test: {test}");
        Assert.Equal(address, system.Services[1].Health?.Address);
        Assert.Empty(system.Notes);
    }

    [Fact]
    public void Another_health_check_is_noted()
    {
        HostedSystem system = _folder.Load($"{Head}    healthcheck: {{ test: pg_isready }}");
        Assert.Null(system.Services[1].Health);
        Assert.Equal(
            "1.yaml:4: the health check 'pg_isready' is not run; the default health applies", _folder.Shorten(Assert.Single(system.Notes)));
    }
}
