using System.Text;
using SimGraph.Hosting.Suites.Driver.Scenarios;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class TestPathsTests
{
    [Theory]
    [InlineData("/src/shop/Tests.cs", "NeedsPaths", false, "run 0, run 0 real, run 7 real")]
    [InlineData("shop", "NeedsPaths", true, "probe 0, probe 0 real, run 0 real, run 7 real")]
    [InlineData("shop", "Broken", false, "run 0, run 0 real, run 7")]
    [InlineData("shop", "FailsLater", false, "run 0, run 0 real, run 7 real")]
    [InlineData("shop", "Sound", false, "run 0, run 7")]
    [InlineData("other", "Broken", true, "run 0, run 7")]
    public void Only_a_test_that_needs_real_paths_sees_them(string literal, string method, bool isReplay, string expected)
    {
        using var folder = new TemporaryFolder();
        string assembly = Path.Join(Directory.CreateDirectory(Path.Join(folder.Path, "shop/.git")).Parent!.FullName, "Tests.dll");
        File.WriteAllText(assembly, literal, Encoding.Unicode);
        TestPlan listing = TestPlan.Of(new([TestPlan.ServiceOf(assembly)], TestPlan.MachineName));
        var paths = new TestPaths();
        List<string> runs = [];

        foreach (ulong seed in (ulong[])[0, 7])
        {
            var plan = (TestPlan)TestPlan.CaseOf(listing, new TestRun([ScriptedSuite.Test($"Cart.{method}")], seed)).Plan;
            ScenarioOutcome outcome = paths.Run(plan, isReplay, one => Execute("run", one.Test!), one => Execute("probe", one.Test!));
            Assert.Equal(method is "Broken" or "FailsLater", outcome.Result.Violation is not null);
        }

        Assert.Equal(expected, string.Join(", ", runs));

        ScenarioOutcome Execute(string kind, TestRun run)
        {
            runs.Add($"{kind} {run.Seed}{(run.SeesRealPaths ? " real" : null)}");
            bool passes = method == "Sound" || (method == "NeedsPaths" && run.SeesRealPaths);
            string signature = method == "FailsLater" && run.SeesRealPaths ? "later" : "early";
            return new(ScriptedScenario.WorldOf(run, passes ? new() : new() { Verdict = TestVerdict.Failed, Signature = signature }), []);
        }
    }
}
