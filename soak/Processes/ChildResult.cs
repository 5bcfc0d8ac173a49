namespace SimGraph.Soak.Processes;

/// <param name="ExitCode">The exit code; -1 after a timeout.</param>
/// <param name="TimedOut">Whether the process was killed at its time limit.</param>
/// <param name="Out">The last lines of standard output.</param>
/// <param name="Error">The last lines of standard error.</param>
internal sealed record ChildResult(int ExitCode, bool TimedOut, IReadOnlyList<string> Out, IReadOnlyList<string> Error)
{
    public bool Succeeded => ExitCode == 0 && !TimedOut;

    /// <summary>The line of output that best explains a failure.</summary>
    public string Explanation
    {
        get
        {
            string[] lines = [.. Error.Concat(Out).Select(line => line.Trim()).Where(line => line.Length > 0)];
            string reason = lines.FirstOrDefault(line => line.Contains(": error ", StringComparison.Ordinal)) ?? lines.FirstOrDefault()
                ?? $"exit code {ExitCode}";
            return TimedOut ? $"killed, it took too long ({reason})" : reason;
        }
    }
}
