using System.Text.RegularExpressions;
using SimGraph.Coyote.Hooks;

namespace SimGraph.Coyote.Engine;

/// <summary>Rewords Coyote's report for a user, who has neither its command nor its options, and adds the last steps.</summary>
internal static partial class BugReport
{
    private const string Workaround = " As a workaround, ";
    private const string Advice = "Coyote controls only the tasks of rewritten assemblies. Use the platform instead, or let the "
        + "build rewrite that library: <CoyoteAssembly Include=\"Library.dll\" />.";

    // It differs from process to process.
    [GeneratedRegex("task '[0-9]+'")]
    private static partial Regex TaskNumber { get; }

    internal static string Of(string bug, int stepLimit)
    {
        List<string> lines = [.. $"{bug}\n{StepLog.FailedStack}".ReplaceLineEndings("\n").Split('\n').Where(IsOfUser)];
        if (lines[0].StartsWith("Coyote cannot control ", StringComparison.Ordinal))
        {
            lines.Add("All refused calls in the rewritten assemblies, which matter only if a Coyote test reaches them:");
            string folder = Path.GetDirectoryName(typeof(BugReport).Assembly.Location)!;
            lines.AddRange(File.ReadAllLines(Path.Join(folder, "refused.txt")).Select(static call => $"   {call}"));
        }
        else if (lines[0].StartsWith("Accessing 'SemaphoreSlim(", StringComparison.Ordinal))
        {
            lines[0] = "Coyote cannot use a SemaphoreSlim of an earlier schedule, such as one in a static field. Create it in the test.";
        }
        else if (lines[0].StartsWith("Potential deadlock or hang", StringComparison.Ordinal))
        {
            lines[0] = $"The schedule hangs: a thread has taken no step for a minute, since {StepLog.LastPlace ?? "the start"}.";
        }
        else if (lines[0].IndexOf(Workaround, StringComparison.Ordinal) is >= 0 and int end)
        {
            lines[0] = $"{TaskNumber.Replace(lines[0][..end], "a task")} {Advice}";
        }
        else if (lines[0].StartsWith("Deadlock detected.", StringComparison.Ordinal))
        {
            lines[0] = "Deadlock: every task waits, and no timer is set.";
        }
        else if (lines[0].Contains($"{nameof(TestEnds)} detected ", StringComparison.Ordinal))
        {
            lines[0] = $"The test did not end within {stepLimit} steps: a liveness bug, or it needs a higher StepLimit. "
                + "Virtual time advances only when all tasks wait.";
        }

        if (StepLog.Describe() is [_, ..] steps)
        {
            lines.Add("The last steps at shared memory, locks and awaits (after an await, a task has a new number):");
            lines.AddRange(steps.Select(static step => $"   {step}"));
        }

        return string.Join(Environment.NewLine, lines);
    }

    // Frames without a source line are those of .NET, of Coyote and of other packages.
    private static bool IsOfUser(string line) => line.Length > 0 && !line.StartsWith("--- End of stack", StringComparison.Ordinal)
        && (!line.StartsWith("   at ", StringComparison.Ordinal)
            || (line.Contains(":line ", StringComparison.Ordinal) && !line.StartsWith("   at SimGraph.Coyote.", StringComparison.Ordinal)));
}
