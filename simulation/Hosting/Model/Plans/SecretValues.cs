using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Plans;

/// <summary>The secrets that programs were given. They are hidden in whatever leaves a run, with or without their names.</summary>
internal sealed class SecretValues(IEnumerable<string> values)
{
    private const int LengthMin = 6;
    private const int VariedLength = 4;
    private const int WordLengthMax = 15;

    private readonly string[] _values =
    [
        .. values.SelectMany(static value => value.Split('\n', StringSplitOptions.TrimEntries)).Where(IsDistinctive)
            .SelectMany(static value => new[] { value, Uri.EscapeDataString(value) }).Distinct()
            .OrderByDescending(static value => value.Length),
    ];

    public static SecretValues None { get; } = new([]);

    public bool IsEmpty => _values is [];

    /// <summary>Whether a value is unlikely to occur by chance. Hiding every "postgres" or "true" would make reports unreadable.</summary>
    public static bool IsDistinctive(string value) => value.Length > WordLengthMax
        || (value.Length >= LengthMin && value.Any(char.IsLetter) && value.Any(static one => char.IsDigit(one) || "!#$%&+@".Contains(one)));

    public string Hide(string text) =>
        _values.Aggregate(text, static (rest, value) => rest.Replace(value, Secrets.Mask, StringComparison.Ordinal));

    public Violation? Hide(Violation? violation) => violation is null ? null
        : violation with { Sections = [.. violation.Sections.Select(section => section with { Text = Hide(section.Text) })] };

    public RunResult Hide(RunResult result) => result with { Violation = Hide(result.Violation) };

    public TestRunResult Hide(TestRunResult result) =>
        result with { Message = Hide(result.Message), Explanation = [.. result.Explanation.Select(Hide)] };

    /// <summary>Also hides the fresh keys that trials derive from a secret, which differ from it only at the end.</summary>
    public string HideWithVariants(string text) => _values.Aggregate(text, static (rest, value) =>
    {
        string start = value[..Math.Max(VariedLength, value.Length - VariedLength)];
        return rest.Contains(start, StringComparison.Ordinal)
            ? Regex.Replace(rest, Regex.Escape(start) + string.Concat(value.Skip(start.Length).Select(ClassOf)), Secrets.Mask)
            : rest;
    });

    public TraceRecord Hide(TraceRecord happened) => _values is [] ? happened : happened with
    {
        Text = happened.Text is { } text ? Hide(text) : null,
        Payload = happened.Payload is { } payload ? _values.Aggregate(payload, HideInBytes) : null,
    };

    private static string ClassOf(char character) => character switch
    {
        >= '0' and <= '9' => "[0-9]",
        >= 'a' and <= 'z' => "[a-z]",
        >= 'A' and <= 'Z' => "[A-Z]",
        _ => Regex.Escape($"{character}"),
    };

    // The lengths within a message must stay valid.
    private static string HideInBytes(string payload, string value)
    {
        string bytes = Ascii.IsValid(value) ? value : Encoding.Latin1.GetString(Encoding.UTF8.GetBytes(value));
        return payload.Replace(bytes, new string('*', bytes.Length), StringComparison.Ordinal);
    }
}
