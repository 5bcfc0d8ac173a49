using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Plans;

/// <summary>The secrets that programs were given. They are hidden in whatever leaves a run, with or without their names.</summary>
/// <param name="values">Those that are not distinctive are ignored.</param>
/// <param name="names">Names that reports need, such as those of services. A value within one of them is ignored too.</param>
internal sealed class SecretValues(IEnumerable<string> values, params string[] names)
{
    private const int VariedLength = 4;
    private const int WordLengthMax = 15, PhraseLengthMin = 12;

    private readonly string[] _values =
    [
        .. values.SelectMany(static value => value.Split('\n', StringSplitOptions.TrimEntries)).Where(IsDistinctive)
            .Where(value => !Array.Exists(names, name => name.Contains(value, StringComparison.Ordinal))).Distinct()
            .OrderByDescending(static value => value.Length),
    ];

    // Each run reports the same files again.
    private readonly ConcurrentDictionary<string, SecretValues> _withFiles = new(StringComparer.Ordinal);

    public static SecretValues None => new([]);

    public bool IsEmpty => _values is [];

    /// <summary>The files of settings from which some of the secrets come.</summary>
    public IReadOnlyList<string> Files { get; private init; } = [];

    private SecretSearch Search => field ??= new SecretSearch(_values);

    /// <summary>Whether a value is unlikely to occur by chance. Hiding every "postgres" or "true" would make reports unreadable.</summary>
    public static bool IsDistinctive(string value)
    {
        bool isMixed = value.Any(char.IsLetter) && value.Any(static one => char.IsDigit(one) || "!#$%&+@^~".Contains(one));
        bool isPhrase = value.Length >= PhraseLengthMin && !value.Skip(1).All(char.IsLower);
        bool isPlaceholder = value.Distinct().Count() <= 2;
        bool isLongerThanWord = value.Length > WordLengthMax;
        bool looksLikePassword = isMixed && value.Length >= SecretSearch.LengthMin;
        return !isPlaceholder && (isLongerThanWord || isPhrase || looksLikePassword);
    }

    /// <summary>Adds the secrets of some <see cref="SettingsFile"/>s, which need not exist.</summary>
    public SecretValues WithFiles(params IEnumerable<string> paths) => paths.Aggregate(this, static (known, path) =>
        known._withFiles.GetOrAdd($"{File.GetLastWriteTimeUtc(path).Ticks} {path}", _ => known.Read(path)));

    public string Hide(string text) => IsEmpty ? text : Search.Replace(text, static _ => Secrets.Mask);

    public Violation? Hide(Violation? violation) => violation is null ? null : violation with
    {
        Sections = [.. violation.Sections.Select(section => section with { Text = Hide(section.Text) })],
        Detail = violation.Detail is { } detail ? Hide(detail) : null,
    };

    public RunResult Hide(RunResult result) => result with { Violation = Hide(result.Violation) };

    /// <summary>Also hides the fresh keys that trials derive from a secret, which differ from it only at the end.</summary>
    public string HideWithVariants(string text) => Hide(_values.Aggregate(text, static (rest, value) =>
    {
        string start = value[..Math.Max(VariedLength, value.Length - VariedLength)];
        return rest.Contains(start, StringComparison.Ordinal)
            ? Regex.Replace(rest, Regex.Escape(start) + string.Concat(value.Skip(start.Length).Select(ClassOf)), Secrets.Mask)
            : rest;
    }));

    public TraceRecord Hide(TraceRecord happened) => _values is [] ? happened : happened with
    {
        Text = happened.Text is { } text ? Hide(text) : null,

        // The lengths within a message must stay valid.
        Payload = happened.Payload is { } payload ? Search.Replace(payload, static length => new string('*', length)) : null,
    };

    private static string ClassOf(char character) => character switch
    {
        >= '0' and <= '9' => "[0-9]",
        >= 'a' and <= 'z' => "[a-z]",
        >= 'A' and <= 'Z' => "[A-Z]",
        _ => Regex.Escape($"{character}"),
    };

    /// <summary>Hides them in the names of calls. See <see cref="Requests.Calls.CallNames"/> for how a replay finds those.</summary>
    public RequestTrial Hide(RequestTrial trial) => trial with
    {
        Call = Hide(trial.Call),
        SecondSwitch = trial.SecondSwitch is { } second ? second with { Call = Hide(second.Call) } : null,
    };

    private SecretValues Read(string path)
    {
        var all = new SecretValues([.. _values, .. SettingsFile.SecretsIn(path)], names) { Files = [.. Files, path] };
        return all._values.Length > _values.Length ? all : this;
    }
}
