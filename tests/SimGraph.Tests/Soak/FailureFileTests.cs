using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

public sealed class FailureFileTests
{
    [Fact]
    public void A_seed_that_fails_differently_later_keeps_the_files_of_both_failures()
    {
        using var folder = new TemporaryFolder();
        ViolationClass[] classes = [ViolationClass.Safety, ViolationClass.Leak];
        foreach (ViolationClass failing in classes)
        {
            IScenario scenario = ExplorationScenario.Failing(failing);
            CommandRun.Of([scenario], "run", "--scenario", "failing", "--seeds", "1", "--artifacts", folder.Path);
        }

        IEnumerable<RunArtifact> recordings = Directory.GetFiles(folder.Path, "*.simgraph").Select(RunArtifact.Load);
        Assert.Equal(classes, recordings.Select(static one => one.Violation!.Class).Order());
        Assert.Equal(2, Directory.GetFiles(folder.Path, "*.html").Length);
    }

    [Fact]
    public void The_name_of_a_failure_depends_only_on_its_signature_and_stays_in_its_folder()
    {
        var found = new Violation(ViolationClass.Safety, "../a:b", "first") { Detail = "task send" };
        string name = RunFileName.Of("shop", found);

        Assert.Matches(@"^shop-\.\._a_b-[0-9a-f]{6}$", name);
        Assert.Equal(name, RunFileName.Of("shop", new Violation(ViolationClass.Safety, "../a:b (task send)", "as a session stores it")));
        Assert.NotEqual(name, RunFileName.Of("shop", found with { Detail = "task flush" }));
    }
}
