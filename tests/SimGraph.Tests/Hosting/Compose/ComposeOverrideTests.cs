using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Systems.Compose.Images;
using Xunit;
using static SimGraph.Tests.Hosting.Compose.ComposeFolder;

namespace SimGraph.Tests.Hosting.Compose;

/// <summary>The services that are left out or replaced, so that a real file runs.</summary>
public sealed class ComposeOverrideTests : IDisposable
{
    private const string WithLogs = Head + "    depends_on: { logs: { condition: service_healthy } }\n  logs: { image: datalust/seq }\n";

    private readonly ComposeFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("adminer", true)]
    [InlineData("docker.io/mongo-express:1", true)]
    [InlineData("mirror:5000/hub/grafana/tempo:2", true)]
    [InlineData("shop/tempo", false)]
    [InlineData("grafana/k6", false)]
    [InlineData("nginx", false)]
    [InlineData("axllent/mailpit", false)]
    [InlineData("docker.elastic.co/elasticsearch/elasticsearch:8", false)]
    public void A_side_car_is_known_by_its_publisher_and_name(string image, bool isKnown) =>
        Assert.Equal(isKnown, SideCars.Contains(image));

    [Fact]
    public void Side_cars_are_left_out_with_one_note()
    {
        _folder.Write("metrics/Dockerfile", "FROM prom/prometheus");
        HostedSystem system = _folder.Load(WithLogs + "  metrics: { build: metrics }\n  admin: { image: adminer, profiles: [tools] }");
        Assert.Equal(["test", "app"], system.Services.Select(static service => service.Name));
        Assert.Empty(system.Services[1].DependsOn);
        Assert.Equal(
            "1.yaml:5: telemetry and administration are left out, unless 'keep' of 'x-simgraph' lists them: logs, metrics",
            _folder.Shorten(Assert.Single(system.Notes)));
    }

    [Theory]
    [InlineData("keep: logs", "'logs' is the image datalust/seq")]
    [InlineData("unreliable: [logs]", "'logs' is the image datalust/seq")]
    [InlineData("replace: { logs: lost }", "'logs' is built from lost")]
    [InlineData("script: [{ stop: logs }]", "Correct or replace 'logs', which 'x-simgraph' uses.")]
    [InlineData("keep: log", "there is no service 'log'")]
    public void A_side_car_that_a_setting_names_is_read(string setting, string error) =>
        Assert.Contains(error, _folder.ErrorOf(() => _folder.Load($"{WithLogs}x-simgraph: {{ {setting} }}")), StringComparison.Ordinal);

    [Fact]
    public void The_proposed_file_works_when_it_is_pasted()
    {
        const string Project = "Bob's $rc, #1/Shop.Api.csproj";
        _folder.Write(".git/HEAD", string.Empty);
        _folder.Write(Project, """<Project Sdk="Microsoft.NET.Sdk.Web" />""");
        _folder.Write("Mail/Mail.csproj", "<Project />");
        _folder.Write("deploy/compose.yaml", """
            services:
              front: { image: example.test/shop/api:1, depends_on: [mail, old] }
              mail: { image: example.test/mail }
              old: { build: lost }
              workload: { build: lost }
            x-simgraph: { omit: old }
            """);
        Assert.Equal(
            [("front", _folder.PathOf(Project)), ("workload2", "/bin/sleep")],
            _folder.LoadAsProposed("deploy/compose.yaml").Services.Select(static service => (service.Name, service.Program.Path)));
    }

    [Theory]
    [InlineData("/bin/sh", "[sh, -c, 'echo a']", "/bin/sh|-c|echo a")]
    [InlineData("/bin/sleep", "[sh, -c, 'ls /a/sleep; exec /opt/sleep $$1', x, '2']", "/bin/sh|-c|ls /a/sleep; exec sleep $1|x|2")]
    [InlineData("/bin/sleep", "bash -eo pipefail -c 'sleep 1'", "/bin/bash|-eo|pipefail|-c|sleep 1")]
    [InlineData("/bin/sleep", "sh -c 'sleep $$(cat time) > log'", "/bin/sh|-c|sleep $(cat time) > log")]
    [InlineData("/bin/sleep", "sh -c 'exec original 1'", "/bin/sleep|1")]
    public void The_script_around_a_native_program_runs_in_a_shell(string build, string command, string expected)
    {
        HostedProgram program = _folder.App($"services:\n  app:\n    build: {build}\n    command: {command}").Program;
        Assert.Equal(expected, string.Join('|', program.Arguments.Prepend(program.Path)));
    }
}
