using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Systems.Aspire;
using SimGraph.Hosting.Driver.Systems.Aspire.Inspection;
using SimGraph.Hosting.Driver.Systems.Compose;
using Xunit;

namespace SimGraph.Tests.Hosting.Compose;

/// <summary>The translation of application models. <c>ApplicationTests</c> reads one from a real AppHost.</summary>
public sealed class AppHostTests : IDisposable
{
    private const string Settings = "services: { test: { build: ../App } }\nx-simgraph: { workload: test, script: [{ wait: 1s }] }\n";

    private readonly ComposeFolder _folder = new();

    public AppHostTests()
    {
        _folder.Write("Host/Host.csproj", """<Project Sdk="Aspire.AppHost.Sdk/13.6.5" />""");
        _folder.Write("Host/simgraph.yaml", Settings);
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("Host")]
    [InlineData("Host/Host.csproj")]
    [InlineData("Host/Host.csproj", "Host/simgraph.yaml")]
    public void The_file_beside_an_AppHost_applies_once(params string[] paths)
    {
        HostedSystem system = Load(paths, Project("api"));

        Assert.Equal(["Host/Host.csproj", "Host/simgraph.yaml"], system.Files.Select(_folder.Shorten));
        Assert.Single(Assert.Single(system.Scripts).Steps);
    }

    [Fact]
    public void A_missing_override_file_is_proposed_by_its_name()
    {
        File.Delete(_folder.PathOf("Host/simgraph.yaml"));

        Assert.Matches("as simgraph.yaml beside the AppHost:\n", _folder.ErrorOf(() => Load(["Host"], Project("api"))));
    }

    [Fact]
    public void A_project_keeps_its_settings_and_listens_for_other_machines()
    {
        HostedService api = Load(["Host"], Project("api") with
        {
            Replicas = 3,
            ProfileArguments = "--name \"a b\"",
            Arguments = ["$1"],
            Endpoints = [new("http", "http", 8080), new("https", "https", 8081)],
            HealthChecks = ["api_https_/is_ready_200_check"],
            Variables = [new("ASPNETCORE_URLS", "http://localhost:8080;http://localhost:8081"), new("Other", "http://localhost:1/${x}")],
        }).Services[0];

        Assert.Equal((3, "http://localhost:8081/is_ready"), (api.Replicas, api.Health?.Address));
        Assert.Equal(["--name", "a b", "$1"], api.Program.Arguments);
        Assert.Equal("http://*:8080;http://*:8081", api.Program.Environment["ASPNETCORE_URLS"]);
        Assert.Equal("http://localhost:1/${x}", api.Program.Environment["Other"]);
    }

    [Fact]
    public void A_database_is_created_by_its_server_and_awaited_through_it()
    {
        AppResource.Wait[] waits = [new("text", "WaitUntilHealthy"), new("job", "WaitForCompletion"), new("job", "WaitUntilStarted")];
        HostedSystem system = Load(
            ["Host"], Project("api") with { Waits = waits }, Project("server"), Project("job"),
            new("text", "ConnectionStringResource") { Waits = [new("orders", "WaitUntilStarted"), new("orders", "WaitUntilHealthy")] },
            new("orders", "MySqlDatabaseResource") { Parent = "server", Database = "my`orders" });

        Assert.Equal([new("server", ServiceCondition.Healthy), new("job", ServiceCondition.Completed)], system.Services[0].DependsOn);
        Assert.Equal("create database if not exists `my``orders`;\n", File.ReadAllText(Assert.Single(system.Services[1].Volumes).Source!));
    }

    [Fact]
    public void One_message_lists_the_problems_and_an_override_solves_them()
    {
        AppResource[] resources =
        [
            Project("api") with { Variables = [new("Key", null, "the vault is not provisioned")] },
            Project("worker") with { Error = "no licence" },
            new("web") { Command = "npm" },
            new("tool") { Command = "make", StartsExplicitly = true },
            new("vault"),
        ];
        _folder.Write("more.yaml", "services: { api: { environment: [Key=1] } }\nx-simgraph: { omit: web, replace: { worker: ../App } }");

        string error = _folder.ErrorOf(() => Load(["Host"], resources));
        HostedSystem repaired = Load(["Host", "more.yaml"], resources);

        Assert.Matches("Host.csproj: 'api' needs Key .* not provisioned\n.*'worker' .*no licence\n.*'web' runs 'npm'", error);
        Assert.Equal(["api", "worker", "test"], repaired.Services.Select(static service => service.Name));
        Assert.Contains(repaired.Notes, static note => note.EndsWith("do not run: vault", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("App/App.csproj", "App/App.csproj is not an Aspire AppHost")]
    [InlineData("App", "and no Aspire AppHost")]
    [InlineData("No.csproj", "there is no file No.csproj")]
    public void Another_program_is_not_run(string path, string message) =>
        Assert.Contains(message, _folder.ErrorOf(() => _folder.LoadFiles(path)), StringComparison.Ordinal);

    [Theory]
    [InlineData(null, "DOTNET_LAUNCH_PROFILE=a X=1")]
    [InlineData("b", "DOTNET_LAUNCH_PROFILE=b")]
    public void The_launch_profile_is_the_chosen_one_or_the_first(string? chosen, string expected)
    {
        _folder.Write("Host/Properties/launchSettings.json", """
            { "profiles": { "iis": {}, "a": { "commandName": "Project", "environmentVariables": { "X": "1" } }, // comment
              "b": { "commandName": "Project" }, } }
            """);

        Dictionary<string, string> variables = AppHost.VariablesOfProfile(_folder.PathOf("Host/Host.csproj"), chosen);

        Assert.Equivalent(expected.Split(' '), variables.Select(static one => $"{one.Key}={one.Value}"), strict: true);
    }

    [Fact]
    public void A_generated_password_follows_its_rules_and_depends_on_its_name()
    {
        var rules = new AspireObject(new { MinLength = 12, Lower = true, Numeric = true, MinNumeric = 3 });

        Assert.Matches("^[0-9]{3}[a-z0-9]{9}$", ModelValues.PasswordOf("a", rules));
        Assert.Equal(ModelValues.PasswordOf("a", rules), ModelValues.PasswordOf("a", rules));
        Assert.NotEqual(ModelValues.PasswordOf("a", rules), ModelValues.PasswordOf("b", rules));
    }

    private AppResource Project(string name) => new(name) { Project = _folder.PathOf("App/App.csproj") };

    private HostedSystem Load(string[] paths, params AppResource[] resources) =>
        SystemReader.Read([.. paths.Select(_folder.PathOf)], _folder.Variables.GetValueOrDefault, appHosts: _ => new(resources));
}
