using System.Globalization;
using System.Text.RegularExpressions;
using SimGraph.Coyote.Hooks;
using SimGraph.Coyote.Hooks.Patched;

namespace SimGraph.Coyote.Engine;

/// <summary>Rewrites Coyote's report without its command-line options, which do not apply here, and adds the steps.</summary>
internal static partial class BugReport
{
    internal const string Hang = "The schedule hangs";

    private const int WaitsShown = 12;
    private const string Workaround = " As a workaround, ";

    [GeneratedRegex(@"^   at SimGraph\.(Coyote\.(?!Tests\.)|Simulation\.Kernel\.)")]
    private static partial Regex OwnFrame { get; }

    internal static string Of(string bug, int stepLimit, SwitchMark[] switches)
    {
        List<string> lines = [.. $"{bug}\n{StepLog.FailedStack}".ReplaceLineEndings("\n").Split('\n').Where(IsOfUser)];
        if (lines[0].StartsWith("Potential deadlock or hang", StringComparison.Ordinal))
        {
            lines[0] = $"{Hang}: a thread has taken no step for a minute, since {StepLog.LastPlace ?? "the start"}. "
                + $"Coyote cannot control a wait for input or for another process. {Refusal.Advice}";
        }
        else if (lines[0].IndexOf(Workaround, StringComparison.Ordinal) is >= 0 and int end)
        {
            lines[0] = $"{lines[0][..end]} {Refusal.Advice}";
        }
        else if (lines[0].StartsWith(Schedule.Deadlock, StringComparison.Ordinal))
        {
            lines[0] = Schedule.Latest?.Locks.HasDeadlock == true ? "Deadlock: threads wait for each other's locks."
                : Schedule.Latest?.Classes.AwaitedName is { } type
                    ? $"Deadlock: a thread needs the class {type}, whose static constructor waits."
                : "Deadlock: every task waits, and no timer is set.";
            lines.InsertRange(1, WaitsOf(Schedule.Latest?.Deadlocked ?? []));
        }
        else if (lines[0].Contains($"{nameof(TestEnds)} detected ", StringComparison.Ordinal))
        {
            lines[0] = $"The test did not end within {stepLimit} steps: a liveness bug, or it needs a higher StepLimit. "
                + "The platform's timers fire only when all tasks wait."
                + (Schedule.Latest?.Classes.UnfinishedName is { } type ? $" The static constructor of {type} still waits." : string.Empty);
        }

        if (Schedule.Latest?.Time is { Stalled.Ticks: > 0 } time)
        {
            string reason = time.HasExceededStall
                ? $"Work of more than {stepLimit / 2} steps counts as polling. If it is none, raise {nameof(CoyoteTestOptions.StepLimit)}."
                : time.HasLongStall ? "After so long a stall, only a mistake fails the test."
                : $"{nameof(CoyoteTestOptions)}.{nameof(CoyoteTestOptions.LongestStall)} limits that.";
            lines.Add(string.Create(
                CultureInfo.InvariantCulture,
                $"In this schedule, timers overtake running work by {time.Stalled.TotalMilliseconds} ms, as on a busy machine. {reason}"));
        }

        if (ShownSteps.Describe(StepLog.ToArray(), switches) is [_, ..] steps)
        {
            string which = switches is [] ? "The last steps" : "The deciding switches, and the nearby steps";
            lines.Add($"{which} at shared memory, locks and awaits (after an await, a task has a new number):");
            lines.AddRange(steps.Select(static step => $"   {step}"));
        }

        return string.Join(Environment.NewLine, lines);
    }

    private static string[] WaitsOf(object[] waiters)
    {
        string[] lines = [.. waiters.CountBy(static one => $"   {one}", StringComparer.Ordinal)
            .Select(static same => same.Value > 1 ? $"{same.Key} ({same.Value} times)" : same.Key)];
        return lines.Length > WaitsShown ? [.. lines[..WaitsShown], $"   and {lines.Length - WaitsShown} more"] : lines;
    }

    // Frames without a source line are those of .NET, of Coyote and of other packages.
    private static bool IsOfUser(string line) => line.Length > 0 && !line.StartsWith("--- End of stack", StringComparison.Ordinal)
        && (!line.StartsWith("   at ", StringComparison.Ordinal)
            || (line.Contains(":line ", StringComparison.Ordinal) && !OwnFrame.IsMatch(line)));
}
