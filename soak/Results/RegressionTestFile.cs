using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Soak.Results;

/// <summary>The source file of an xunit test that runs a failing case.</summary>
internal static class RegressionTestFile
{
    /// <summary>False for a hosted system that was read from no Compose file, which a test cannot load.</summary>
    public static bool Supports(FailingCase failing) => failing.Plan is not HostedPlan plan || HostedTest.Supports(plan);

    public static string TextOf(IPlannedScenario scenario, FailingCase failing, Violation violation, string file) =>
        scenario is HostedScenario
            ? new HostedTest(failing, Path.GetDirectoryName(Path.GetFullPath(file))!).Write(violation, ClassNameOf(file))
            : RegressionTest.Write(scenario, failing, violation, ClassNameOf(file));

    private static string ClassNameOf(string file)
    {
        string name =
            string.Concat(Path.GetFileNameWithoutExtension(file).Select(static letter => char.IsAsciiLetterOrDigit(letter) ? letter : '_'));
        return name.Length == 0 || char.IsAsciiDigit(name[0]) ? $"Failure{name}" : name;
    }
}
