using SimGraph.Hosting;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Images;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Suites.Driver.Scenarios;
using SimGraph.Simulation.Exploration.Shrinking;
using Xunit;

namespace SimGraph.Tests.Hosting.Images;

public sealed class ImageServiceTests : ImageTestBase
{
    private readonly TestImage _image = new(TestImage.Layer("a 1"))
    {
        Settings = """
            {
              "Entrypoint": ["entry"], "Cmd": ["serve"], "Env": ["A=1", "B=2", "PATH=/opt"], "User": "shop", "WorkingDir": "/srv",
              "Volumes": { "/data/": {} }, "ExposedPorts": { "80/tcp": {}, "53/udp": {} }, "StopSignal": "SIGINT",
              "Healthcheck": { "Test": ["CMD", "ping"], "Interval": 2000000000 }
            }
            """,
    };

    public ImageServiceTests() => Write("images/first.tar", _image.Saved());

    [Fact]
    public void TheConfigurationBecomesTheServiceUnlessComposeOverridesIt()
    {
        static string Describe(HostedService one) => $"{one.Program.Root!.User} {one.WorkingFolder} {one.StopSignal} "
            + $"{one.Volumes.Single().Target} {one.Program.Root.Ports.Single()} {string.Concat(one.Program.Environment.Values)}";

        Assert.Equal("shop /srv 2 /data 80 12/opt", Describe(App(string.Empty)));
        Assert.Equal("7:8 /w 3 /data 80 19/opt", Describe(App("user: '7:8', working_dir: /w, stop_signal: SIGQUIT, environment: [B=9]")));
    }

    [Theory]
    [InlineData("", "entry serve")]
    [InlineData("command: --fast", "entry --fast")]
    [InlineData("command: []", "entry")]
    [InlineData("entrypoint: sh", "sh")]
    [InlineData("entrypoint: [''], command: ls", "ls")]
    public void AnEntryPointDiscardsTheCommandOfTheImage(string keys, string expected) =>
        Assert.Equal(expected.Split(' '), App(keys).Program.Arguments);

    [Theory]
    [InlineData("", "ping 2")]
    [InlineData("interval: 5s", "ping 5")]
    [InlineData("test: up $$A", "/bin/sh|-c|up $A 2")]
    [InlineData("test: [CMD, nc, -z, localhost, '80']", "tcp://localhost:80 2")]
    [InlineData("test: [NONE]", null)]
    [InlineData("disable: true", null)]
    public void HealthChecksAreMerged(string keys, string? expected) => Assert.Equal(
        expected,
        App($"healthcheck: {{ {keys} }}").Health is { } check
            ? $"{string.Join('|', check.Command ?? [check.Address])} {check.Interval.Seconds}" : null);

    [Theory]
    [InlineData("docker.io/library/shop:1", "first.tar", false)]
    [InlineData("mirror.example:5000/shop:2.1", "shop.tar", false)]
    [InlineData("shop:2-alpine", "shop.tar", true)]
    public void TheNearestTagIsChosen(string name, string archive, bool hasNote)
    {
        Write("images/shop.tar", new TestImage { Name = "2.1" }.Oci());

        HostedSystem system = Folder.Load($"services: {{ app: {{ image: '{name}' }} }}");

        Assert.Equal(archive, Path.GetFileName(system.Services[^1].Program.Root!.Archive));
        Assert.Equal(hasNote, system.Notes.Any(static note => note.Contains("stands in", StringComparison.Ordinal)));
    }

    [Fact]
    public void NothingStandsInForADigestOrADamagedArchive()
    {
        const string Archive = "x-simgraph: { archive: images/first.tar }";
        Write("images/cut.tar", _image.Saved()[..1000]);

        Assert.NotNull(App(Archive, $"shop@{_image.Digest}").Program.Root);
        Assert.Matches("has no image with the digest", Folder.ErrorOf(() => App(Archive, $"shop:1@{new TestImage().Digest}")));
        Assert.Matches("^1.yaml:1: the image archive images/cut.tar is truncated", Folder.ErrorOf(() => App(string.Empty, "shop:2")));
    }

    [Fact]
    public void AnArchiveReplacesABuildUntilItIsReplacedItself()
    {
        const string Service = "services: { app: { build: App, x-simgraph: { archive: images/first.tar } } }";

        Assert.NotNull(Folder.App(Service).Program.Root);
        Assert.Null(Folder.App(Service, "x-simgraph: { replace: { app: App } }").Program.Root);
    }

    [Fact]
    public void ARecordingFindsItsImageByDigestAndHasNoSecret()
    {
        HostedService app = App("environment: [PASSWORD=k8Jq2xLw7], healthcheck: { test: [CMD, ping, -pk8Jq2xLw7] }");
        var plan = new HostedPlan { System = new HostedSystem([app], app.Name) };
        string text = PlanText.Write(new PlanSecrets([plan]).Conceal(plan));
        ImageRoot root = ((HostedPlan)PlanText.Read(text, typeof(HostedPlan))).System.Services[0].Program.Root!;
        Assert.DoesNotContain("k8Jq2xLw7", text, StringComparison.Ordinal);

        Write("images/first.tar", new TestImage().Saved());
        Assert.Matches($"{_image.Digest}.*; images/first.tar has {new TestImage().Digest}", Folder.ErrorOf(() => Finder.Unpack(root)));

        Write("images/renamed.tar", (_image with { Name = "other:9" }).Oci());
        Assert.Equal(Finder.Unpack(root), Cached("images").Single());
    }

    [Fact]
    public void AContainerOfAReplayKeepsItsImage()
    {
        var request = new ContainerRequest("shop:1", ["--fast"], new Dictionary<string, string> { ["B"] = "9" }, null, []);
        var campaign = new RequestedImages(recorded: null, Folder.Variables.GetValueOrDefault, Ignore);
        campaign.Describe(request, TestContext.Current.CancellationToken);
        Write("images/first.tar", new TestImage().Saved());

        HostedProgram program = new RequestedImages(campaign.Digests, Folder.Variables.GetValueOrDefault, Ignore)
            .Describe(request, TestContext.Current.CancellationToken).Program;

        Assert.Equal(["entry", "--fast"], program.Arguments);
        Assert.Equal((_image.Digest, "1", "9"), (program.Root!.Digest, program.Environment["A"], program.Environment["B"]));
    }

    private HostedService App(string keys, string image = "shop:1") => Folder.App($"services: {{ app: {{ image: '{image}', {keys} }} }}");
}
