using System.Text.RegularExpressions;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites;

/// <summary>Rewrites a violation for a test report, without machine names or the options of <c>simgraph host</c>.</summary>
internal static partial class ViolationText
{
    public static string Of(Violation violation)
    {
        string text = Machine().Replace(Hint().Replace(TestFailureText.Of(violation), string.Empty), "The test ")
            .Replace("\nOn test, ", "\n- ", StringComparison.Ordinal);
        if (violation.Name == Running.RunLimits.EndlessRun)
        {
            // The waits of a stress test's many threads explain nothing.
            return text.Split('\n')[0];
        }

        return violation.Class == ViolationClass.Harness
            && violation.Message.Contains(" System.Diagnostics.Process.Start", StringComparison.Ordinal)
            ? string.Join('\n', text.Split('\n').Skip(1).Prepend("The test starts a child process, which is not simulated:"))
            : text;
    }

    [GeneratedRegex(@" \(`--(allow|ignore|run-limit)\b[^)]*\)", RegexOptions.ExplicitCapture)]
    private static partial Regex Hint();

    [GeneratedRegex("^(the program of test|test|the run) ", RegexOptions.ExplicitCapture)]
    private static partial Regex Machine();
}
