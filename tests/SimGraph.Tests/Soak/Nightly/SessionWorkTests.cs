using SimGraph.Soak.Nightly;
using SimGraph.Soak.Results;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

public sealed class SessionWorkTests
{
    private const string Header = "# SimGraph baseline 1\n";
    private const string Entry = "route GET /orders";

    [Fact]
    public void Commands_share_a_session_only_if_their_baselines_accept_the_same()
    {
        string accepting = WorkWith($"{Header}{Entry}\n");

        Assert.NotEqual(accepting, WorkWith(Header));
        Assert.Equal(accepting, WorkWith($"{Header}# a comment\r\n{Entry}\r\n"));
    }

    private static string WorkWith(string baseline) => SessionWork.Describe([], new SoakOptions
    {
        Baseline = Baseline.Parse(baseline, "known"),
        Time = TimeSpan.FromHours(1),
        Methods = [],
        Jobs = 1,
        FirstSeed = 1,
        LastSeed = 2,
        Revision = "one",
        IsChange = false,
        Folder = "artifacts",
        OnNew = null,
        Assembly = null,
        RunTimeout = TimeSpan.FromMinutes(1),
        MemoryLimit = 1,
        BisectTime = null,
        Planted = null,
        Build = null,
    });
}
