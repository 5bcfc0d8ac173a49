using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Guest.Session.Observations;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.TestSuites;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class NotSimulatedTextTests
{
    [Fact]
    public void The_title_has_no_frequency()
    {
        var run = new TestRun([new TestMethod("Cart", "Pays")], TestRun.QuietSeed);
        var result = new TestRunResult { Verdict = TestVerdict.NotSimulated, Test = "Cart.Pays" };

        string title = FindingText.TitleOf(new TestFinding(FindingRank.NotSimulated, "Shop", run, result) { Runs = 1 });

        Assert.Equal("Cart.Pays cannot be simulated", title);
    }

    [Theory]
    [InlineData(4317, false)]
    [InlineData(9200, true)]
    public void A_missing_server_explains_a_failure_unless_it_only_collects_telemetry(int port, bool explains)
    {
        const uint Localhost = 0x7F000001;
        var outside = new OutsideCalls(isPublished: static _ => false);

        outside.OnConnect((Localhost, port), error: 0);
        TestRunResult result = outside.Judge(new TestRunResult { Verdict = TestVerdict.Failed });

        Assert.Equal(explains ? TestVerdict.NotSimulated : TestVerdict.Failed, result.Verdict);
    }

    [Theory]
    [InlineData("/var/run/docker.sock", "starts only if the tests refer to Docker.DotNet or Testcontainers")]
    [InlineData("/run/shop.sock", "Let it connect to a port of localhost instead")]
    public void A_missing_socket_gets_the_advice_for_its_client(string path, string advice)
    {
        var outside = new OutsideCalls(isPublished: static _ => false);

        outside.OnMissingSocket(path);
        TestRunResult result = outside.Judge(new TestRunResult { Verdict = TestVerdict.Failed });

        Assert.Equal(TestVerdict.NotSimulated, result.Verdict);
        Assert.Contains(advice, result.Message, StringComparison.Ordinal);
    }
}
