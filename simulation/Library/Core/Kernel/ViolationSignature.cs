using System.Text.RegularExpressions;

namespace SimGraph.Simulation.Kernel;

/// <summary>
/// Distinguishes defects that fail the same general check, such as two exceptions of one type. Soak sessions store signatures, so a change
/// of these rules makes known failures new.
/// </summary>
internal static partial class ViolationSignature
{
    private const int InvariantLengthMax = 120;
    private const int TaskLengthMax = 60;

    [GeneratedRegex("[0-9]+")]
    private static partial Regex Number { get; }

    public static bool AreSame(Violation first, Violation second) =>
        first.Class == second.Class && Of(first) == Of(second) && (first.Leak ?? second.Leak) == (second.Leak ?? first.Leak);

    public static string Of(Violation violation) => Join(violation.Name, DetailOf(violation));

    public static string Join(string check, string? detail) => detail is null ? check : $"{check} ({detail})";

    /// <summary>Returns the check of a signature that a file has stored.</summary>
    public static string CheckOf(string signature) => signature.Split(" (")[0];

    public static bool IsOfCheck(string signature, string check) =>
        signature == check || signature.StartsWith($"{check} (", StringComparison.Ordinal);

    public static string? DetailOf(Violation violation) => violation.Detail ?? (violation.Task is { } path ? DetailOfTask(path) : null);

    /// <summary>Returns the text of an invariant without the code of its condition, which follows in brackets.</summary>
    public static string? DetailOfInvariant(string message) => message.Split('[', '\r', '\n')[0] is [_, ..] text
        ? WithoutNumbers(text[..Math.Min(text.Length, InvariantLengthMax)].TrimEnd()) : null;

    public static string WithoutNumbers(string name) => Number.Replace(name, "N");

    // The parents of a task often name a machine or a peer, and so does the end of a name such as "listen on n1".
    private static string? DetailOfTask(string path) =>
        path.Split(" on ")[0].Split('/')[^1] is { Length: > 0 and <= TaskLengthMax } name ? $"task {WithoutNumbers(name)}" : null;
}
