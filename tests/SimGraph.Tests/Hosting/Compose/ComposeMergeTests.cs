using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Systems.Compose;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Suites.Driver.Scenarios;
using SimGraph.Simulation.Exploration.Shrinking;
using Xunit;
using static SimGraph.Tests.Hosting.Compose.ComposeFolder;

namespace SimGraph.Tests.Hosting.Compose;

public sealed class ComposeMergeTests : IDisposable
{
    private const string Base = Head + """
            command: one two
            environment: [A=1, B=1]
            volumes: [./App:/data:ro, /cache]
            depends_on: [db]
            restart: always
          db: { build: App }
          queue: { build: App }
        """;

    private readonly ComposeFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_later_file_merges_mappings_in_either_form_and_replaces_commands()
    {
        HostedService app = _folder.App(Base, """
            services:
              app:
                build: { args: [UNUSED=1] }
                command: [three]
                environment: { B: 2 }
                volumes: [{ type: volume, target: /data/ }]
                depends_on: { queue: { condition: service_healthy } }
            """);
        Assert.Equal(_folder.PathOf("App/App.csproj"), app.Program.Path);
        Assert.Equal(["three"], app.Program.Arguments);
        Assert.Equal(("1", "2"), (app.Program.Environment["A"], app.Program.Environment["B"]));
        Assert.Equal([new("/data"), new("/cache")], app.Volumes);
        Assert.Equal([new("db"), new("queue", ServiceCondition.Healthy)], app.DependsOn);
    }

    [Fact]
    public void Tags_reset_and_override_values()
    {
        HostedSystem system = _folder.Load(Base, """
            services:
              app:
                restart: !reset null
                environment: { A: !reset null }
                volumes: !reset []
                depends_on: !override [queue]
              db: !reset
            """);
        Assert.Equal(["test", "app", "queue"], system.Services.Select(static service => service.Name));
        HostedService app = system.Services[1];
        Assert.Equal(RestartPolicy.Never, app.Restart);
        Assert.Equal(["B"], app.Program.Environment.Keys.Where(static name => name.Length == 1));
        Assert.Empty(app.Volumes);
        Assert.Equal([new("queue")], app.DependsOn);
    }

    [Fact]
    public void A_folder_has_an_override_file_and_paths_refer_to_the_first_file()
    {
        _folder.Write("docker-compose.yml", $"{Head}x-simgraph: {{ workload: app }}");
        _folder.Write("docker-compose.override.yml", "services: { app: { command: override } }");
        _folder.Write("more/other.yaml", "services: { other: { build: ./App } }");
        Assert.Empty(_folder.LoadFiles("docker-compose.yml").Services[0].Program.Arguments);

        HostedSystem system = _folder.LoadFiles(".", "more/other.yaml");
        Assert.Equal(["docker-compose.yml", "docker-compose.override.yml", "more/other.yaml"], system.Files.Select(_folder.Shorten));
        Assert.Equal(["override"], system.Services[0].Program.Arguments);
        Assert.Equal(_folder.PathOf("App/App.csproj"), system.Services[1].Program.Path);
        Assert.StartsWith("the folder more has none of", _folder.ErrorOf(() => _folder.LoadFiles("more")), StringComparison.Ordinal);
    }

    [Fact]
    public void An_extended_service_keeps_the_paths_of_its_own_file()
    {
        _folder.Write("common/base.yaml", """
            services:
              root: { build: ../App, environment: [A=root, B=root] }
              middle: { extends: root, command: middle }
            """);
        HostedService app = _folder.App(
            "services: { app: { extends: { file: common/base.yaml, service: middle }, environment: [B=app] } }");
        Assert.Equal(_folder.PathOf("App/App.csproj"), app.Program.Path);
        Assert.Equal(["middle"], app.Program.Arguments);
        Assert.Equal(("root", "app"), (app.Program.Environment["A"], app.Program.Environment["B"]));
    }

    [Fact]
    public void Named_files_of_variables_replace_the_default_and_stay_with_the_plan()
    {
        _folder.Write(".env", "A=default\nC=default");
        _folder.Write("one", "A=one\nB=one");
        _folder.Write("two", "B=two");
        _folder.Write("all.yaml", "services: { app: { build: App, command: '$A $B ${C:-none}' } }\nx-simgraph: { workload: app }");
        string[] files = [_folder.PathOf("one"), _folder.PathOf("two")];

        HostedSystem system = SystemReader.Read([_folder.PathOf("all.yaml")], static _ => null, variableFiles: files);

        Assert.Equal(["one", "two", "none"], system.Services[0].Program.Arguments);
        Assert.Equal(files, RecordedPlans.Read(PlanText.Write(new HostedPlan { System = system })).System.VariableFiles!);
        Assert.Contains(files[0], HostedSecrets.FilesOf(system));
    }

    [Fact]
    public void An_included_project_has_its_own_folder_and_variables()
    {
        _folder.Write(".env", "A=outer");
        _folder.Write("part/.env", "A=inner\nB=inner");
        _folder.Write("part/compose.yaml", "services: { app: { build: ../App, command: $A $B } }\nx-simgraph: { workload: app }");
        HostedSystem system = _folder.Load("include: [part/compose.yaml]");
        Assert.Equal(["outer", "inner"], system.Services[1].Program.Arguments);
        Assert.Equal("test", system.Workload);

        _folder.Write("other.env", "B=other");
        HostedService app = _folder.App("include: [{ path: [part/compose.yaml], env_file: other.env, project_directory: App }]");
        Assert.Equal(["outer", "other"], app.Program.Arguments);
    }

    [Theory]
    [InlineData("include: [1.yaml]", "1.yaml:1: files include each other: 1.yaml -> 1.yaml")]
    [InlineData("include: [none.yaml]", "1.yaml:1: there is no file none.yaml")]
    [InlineData("services:\n  a: { extends: b }\n  b: { extends: a }", "1.yaml:2: services extend each other: a -> b -> a")]
    [InlineData(Head + "  b: { extends: ap }", "1.yaml:4: there is no service 'ap' to extend; did you mean 'app'?")]
    public void Wrong_references_are_reported(string text, string expected) =>
        Assert.Equal(expected, _folder.ErrorOf(() => _folder.Load(text)));
}
