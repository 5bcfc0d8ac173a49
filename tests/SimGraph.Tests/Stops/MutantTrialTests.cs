using SimGraph.Properties;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Stops;

public sealed class MutantTrialTests
{
    [Fact]
    public void Only_mutants_that_fail_alone_are_found_even_if_an_earlier_one_ends_the_run()
    {
        (RunResult result, string[] found) = Try(isOn => isOn("early") || (isOn("half") && isOn("other half")) || isOn("late"));

        Assert.Null(result.Violation);
        Assert.Equal(["early", "late"], found.Order());
    }

    [Fact]
    public void No_mutant_is_found_by_a_plan_that_also_fails_without_it()
    {
        (RunResult result, string[] found) = Try(isOn => isOn("early") || true);

        Assert.NotNull(result.Violation);
        Assert.Empty(found);
    }

    private static (RunResult Result, string[] Found) Try(Func<Predicate<string>, bool> fails)
    {
        List<(string File, string Line)> lines = [];
        var trial = new MutantTrial(["early", "half", "late", "other half", "unreached"], (file, line) => lines.Add((file, line)));
        RunResult result = trial.Try(() => Worlds.Run(1, (_, _) =>
            fails(trial.IsOn) ? throw new InvalidOperationException("broken") : Task.CompletedTask));
        return (result, [.. lines.Where(static one => one.File == StopTrialProtocol.Found).Select(static one => one.Line.Split('\t')[0])]);
    }
}
