using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Images;
using SimGraph.Hosting.Model.Images;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Simulation.Exploration.Shrinking;
using Xunit;

namespace SimGraph.Tests.Hosting.Images;

/// <summary>Shell scripts stand in for the tools, so nothing is downloaded.</summary>
public sealed class ContainerToolTests : ImageTestBase
{
    private const string Engine = """
        case $1 in
            image) test -f pulled && echo sha256:1 ;;
            pull) : > pulled ;;
            save) cp source.tar "$3" ;;
        esac
        """;

    private const string Skopeo = "if [ $1 = inspect ]; then cksum source.tar; else cp source.tar \"${7#docker-archive:}\"; fi";
    private const string Unavailable = "echo 'no daemon' >&2; exit 1";

    private readonly TestImage _image = new(TestImage.Layer("a 1"));

    public ContainerToolTests()
    {
        Write("source.tar", _image.Saved());
        Write("calls", []);
        Folder.Variables["PATH"] = Folder.PathOf("tools");
    }

    private string[] Calls => File.ReadAllLines(Folder.PathOf("calls"));

    [Theory]
    [InlineData("docker")]
    [InlineData("podman")]
    public void AnEnginePullsAndSavesOnce(string tool)
    {
        Install(tool, Engine);

        Finder.Unpack(App().Program.Root!);

        Assert.Equal(["image", "pull", "image", "save", "image"], Calls.Select(static call => call.Split(' ')[0]));
        Assert.Equal("pull --platform linux/amd64 docker.io/shop:1", Calls[1]);
    }

    [Fact]
    public void TheNextToolFollowsOneThatFails()
    {
        Install("docker", Unavailable);
        Assert.Contains("(docker: no daemon)", Folder.ErrorOf(() => App()), StringComparison.Ordinal);

        Install("skopeo", Skopeo);
        Assert.All([App(), App()], app => Assert.Equal(_image.Digest, app.Program.Root!.Digest));
        Assert.Single(Calls, static call => call.Contains("copy docker://docker.io/shop:1", StringComparison.Ordinal));
    }

    [Fact]
    public void NothingIsDownloadedWhenForbiddenOrForAProposal()
    {
        Install("docker", Unavailable);
        Folder.ErrorOf(() => App("image: --help"));
        Folder.Variables["SIMGRAPH_PULL"] = "never";
        Folder.ErrorOf(() => App());
        Assert.Empty(Calls);

        Folder.Variables.Remove("SIMGRAPH_PULL");
        Folder.ErrorOf(() => App("image: shop, pull_policy: never"));
        Folder.ErrorOf(() => App("image: mysql"));
        Assert.Single(Calls, static call => call.StartsWith("pull", StringComparison.Ordinal));
    }

    [Fact]
    public void AMovedTagIsCopiedAgainAndTheLatestCopyServesOffline()
    {
        Install("skopeo", Skopeo);
        Assert.Equal(_image.Digest, App().Program.Root!.Digest);

        var moved = new TestImage(TestImage.Layer("a 2"));
        Write("source.tar", moved.Saved());
        Assert.Equal(moved.Digest, App().Program.Root!.Digest);

        Install("skopeo", Unavailable);
        Assert.Equal(moved.Digest, App().Program.Root!.Digest);
    }

    [Fact]
    public void ARecordingKeepsThePullPolicy()
    {
        Install("docker", Engine);
        Write("pulled", []);
        string recorded = PlanText.Write(App("image: shop, pull_policy: never").Program.Root!);
        File.Delete(Folder.PathOf("pulled"));

        UsageException error = Assert.Throws<UsageException>(() => Finder.Unpack((ImageRoot)PlanText.Read(recorded, typeof(ImageRoot))));
        Assert.Contains("pull_policy forbids a download", error.Message, StringComparison.Ordinal);
        Assert.False(File.Exists(Folder.PathOf("pulled")));
    }

    [Fact]
    public void AnImageThatMayBeAMirrorComesBeforeAPreset()
    {
        Install("docker", Engine);
        Install("redis-server", "echo v=7.0.1");
        Assert.Equal(_image.Digest, App("image: example.com/bitnami/redis").Program.Root?.Digest);
    }

    [Fact]
    public void CancellationKillsTheTool()
    {
        Install("skopeo", "[ $1 = inspect ] || exec sleep 3600");
        using var stop = new CancellationTokenSource();
        var finder = new ImageFinder(Folder.Variables.GetValueOrDefault, _ => stop.Cancel(), stop.Token);

        Assert.Throws<OperationCanceledException>(() => finder.FromTool("shop", mayDownload: true, []));
        Assert.Empty(Cached("image-archives"));
    }

    private HostedService App(string keys = "image: 'shop:1'") => Folder.App($"services: {{ app: {{ {keys} }} }}");

    // A file that this process has written may still be open in a child that another test starts, and then cannot be executed.
    private void Install(string tool, string script)
    {
        Folder.Write("script", $"#!/bin/sh\ncd '{Folder.PathOf(".")}'\necho \"$*\" >> calls\n{script}\n");
        Assert.Equal(
            0, ToolProcess.Run("install", ["-D", "script", $"tools/{tool}"], Folder.PathOf("."), CancellationToken.None).ExitCode);
    }
}
