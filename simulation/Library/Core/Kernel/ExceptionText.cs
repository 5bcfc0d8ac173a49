namespace SimGraph.Simulation.Kernel;

/// <summary>
/// Reads exceptions and stacks as .NET prints them. It runs on the threads of hosted programs, where regular expressions would load an
/// assembly.
/// </summary>
internal static class ExceptionText
{
    private static readonly string[] Introductions = ["\n", "failed: ", "threw "];

    public static IReadOnlyList<CodeFrame> FramesIn(string? text) =>
        [.. (text ?? string.Empty).Split('\n').Select(FrameOf).OfType<CodeFrame>()];

    /// <summary>Returns the type of the first exception that a program's own text quotes, or null.</summary>
    public static string? TypeIn(string? text) => text?.Split(Introductions, StringSplitOptions.None).Skip(1)
        .Select(static rest => string.Concat(rest.TakeWhile(IsOfTypeName)).TrimEnd('.'))
        .FirstOrDefault(static word => word.EndsWith(nameof(Exception), StringComparison.Ordinal));

    private static bool IsOfTypeName(char letter) => char.IsLetterOrDigit(letter) || letter is '_' or '.' or '+';

    private static CodeFrame? FrameOf(string line)
    {
        if (line.Trim().Split('(', 2) is not [var call, var rest] || call.Split(' ') is not ["at", [_, ..] method])
        {
            return null;
        }

        bool hasSource = rest.Contains(":line ", StringComparison.Ordinal);
        return new CodeFrame(method, hasSource ? rest.Split(") in ", 2)[^1] : null);
    }
}
