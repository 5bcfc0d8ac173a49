using System.Text.RegularExpressions;

namespace SimGraph.Simulation.Kernel;

/// <summary>
/// Distinguishes defects that fail the same general check, such as two exceptions of one type. It parses the kernel's messages, so it also
/// works for stored results and for results from other commits. Stacks are ignored, because inlining changes them between runs.
/// </summary>
internal static partial class ViolationSignature
{
    public static bool AreSame(Violation first, Violation second) => first.Class == second.Class && Of(first) == Of(second);

    public static string Of(Violation violation) =>
        violation.Detail is { } detail ? $"{violation.Name} ({detail})" : Of(violation.Name, violation.Message);

    /// <summary>Returns the check's name, plus the broken invariant or else the task, if the message has one. Numbers become N.</summary>
    public static string Of(string name, string message)
    {
        string? detail = name switch
        {
            "unhandled.InvariantViolationException" => Capture(BrokenInvariant, message, string.Empty),
            "leak.orphan" or "leak.not-awaited" or "liveness.stop-unheard" => Capture(TaskName, message, "task "),
            _ => name.StartsWith("unhandled.", StringComparison.Ordinal) ? Capture(TaskName, message, "task ") : null,
        };

        // A stored name may be a signature already.
        return detail is null || name.EndsWith(')') ? name : $"{name} ({Number.Replace(detail, "N")})";
    }

    private static string? Capture(Regex pattern, string message, string prefix) =>
        pattern.Match(message) is { Success: true } found ? prefix + found.Groups[1].Value.TrimEnd() : null;

    [GeneratedRegex(@"InvariantViolationException: ([^\[\r\n]{1,120})")]
    private static partial Regex BrokenInvariant { get; }

    // Captures only the last part of the path, because the other parts often name a machine or a peer.
    [GeneratedRegex(@"^(?:a continuation of )?task (?:[^/\n]*/)*?([^/\n]{1,60}?) (?:\(started at |on )")]
    private static partial Regex TaskName { get; }

    [GeneratedRegex("[0-9]+")]
    private static partial Regex Number { get; }
}
