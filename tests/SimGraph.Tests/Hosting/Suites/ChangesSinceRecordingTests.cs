using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Suites.Driver.Fixes;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class ChangesSinceRecordingTests
{
    [Theory]
    [InlineData("test/Api", "same", "other", 0, 2)]
    [InlineData("test/Api", null, "same", 0, 2)]
    [InlineData("test/Api", "other", "same", 7, 7)]
    [InlineData("SimGraph.Hosting", "same", "same", 7, 2)]
    [InlineData(null, "same", "same", 0, 2)]
    [InlineData(null, "same", "other", 7, 2)]
    public void An_answer_stands_only_if_no_other_change_explains_it(string? module, string? files, string variables, int pass, int failure)
    {
        var changes = new ChangesSinceRecording(module is null ? [] : [module], new("same", "same"), new InputChecksums(files, variables));

        Assert.Equal(pass, changes.Qualify(FixAnswer.Fixed("It passes.")).ExitCode);
        Assert.Equal(failure, changes.Qualify(new FixAnswer(FixState.StillFails, "It fails.")).ExitCode);
    }

    [Theory]
    [InlineData("no ICU", 7)]
    [InlineData("test/Tests", 0)]
    public void A_machine_that_lacks_more_than_the_recorded_one_confirms_no_repair(string module, int exitCode)
    {
        var inputs = new InputChecksums("same", "same");
        var changes = new ChangesSinceRecording(["test/Api", module], inputs, inputs) { Lacks = [new("no ICU", "install it", null)] };

        Assert.Equal(exitCode, changes.Qualify(FixAnswer.Fixed("It passes.")).ExitCode);
    }
}
