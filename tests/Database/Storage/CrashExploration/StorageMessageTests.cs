using SimGraph.Properties.Storage;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Reports.Stories;
using Xunit;

namespace SimGraph.Tests.Storage.CrashExploration;

public sealed class StorageMessageTests
{
    [Fact]
    public void A_storage_report_shows_the_operations_of_the_plan_without_its_options()
    {
        var violation = new Violation(ViolationClass.Safety, "wal.other", "broken", 1, TimeSpan.Zero);
        violation = new StorageMessage("after power loss", new ToyWorkload(default, puts: 3)).Complete(violation);
        Assert.Equal(
            ["broken", "after power loss", "The workload: put 3 numbers"],
            ViolationLines.Of(new RecordedRun("run", [], violation)));
        Assert.Contains("toy with", violation.Message, StringComparison.Ordinal);
    }
}
