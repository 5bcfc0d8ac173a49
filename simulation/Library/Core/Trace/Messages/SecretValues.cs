using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Trace.Messages;

/// <summary>The secrets that programs were given. They are hidden in whatever leaves a run, with or without their names.</summary>
/// <param name="values">Those that are not distinctive are ignored.</param>
/// <param name="names">Names that reports need, such as those of services. A value within one of them is ignored too.</param>
internal sealed partial class SecretValues(IEnumerable<string> values, params string[] names)
{
    /// <summary>The start of what a recording has in place of a secret.</summary>
    public const string ReferenceMark = "${secret ";

    private const int VariedLength = 4, NumberLengthMax = 3;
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

    [GeneratedRegex(@",(?=\s*\w+=)")]
    private static partial Regex CommaBeforeOption { get; }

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

    /// <summary>Returns the secrets in a variable, an argument or a setting.</summary>
    public static IEnumerable<string> In(string name, string value)
    {
        // Options about passwords, and the paths of keys, are not secret themselves.
        bool isPlain = bool.TryParse(value, out _) || (value.Length <= NumberLengthMax && value.All(char.IsAsciiDigit))
            || (value is ['/' or '.', ..] && Path.HasExtension(value));

        // The last value of a connection string may have spaces, and Redis separates its options with commas.
        IEnumerable<string> within = Secrets.FindIn(value).Concat(Secrets.FindIn($"{CommaBeforeOption.Replace(value, ";")};"));
        return Secrets.IsNameOfSecret(name) && !isPlain ? within.Prepend(value) : within;
    }

    public static Violation? Hide(Violation? violation, Func<string, string> hide) => violation is null ? null : violation with
    {
        Sections = [.. violation.Sections.Select(section => section with { Text = hide(section.Text) })],
        Detail = violation.Detail is { } detail ? hide(detail) : null,
        Task = violation.Task is { } task ? hide(task) : null,
        Waits = [.. violation.Waits.Select(hide)],
    };

    /// <summary>Adds the secrets of some <see cref="SettingsFile"/>s, which need not exist.</summary>
    public SecretValues WithFiles(IEnumerable<string> paths, SettingsFile.Reader? readYaml) => paths.Aggregate(this, (known, path) =>
#pragma warning disable RS0030 // The settings are on the real disk.
        known._withFiles.GetOrAdd($"{File.GetLastWriteTimeUtc(path).Ticks} {path}", _ => known.Read(path, readYaml)));
#pragma warning restore RS0030

    public SecretValues With(IEnumerable<string> more, IReadOnlyList<string>? files = null) =>
        new SecretValues([.. _values, .. more], names) { Files = files ?? Files } is var all && all._values.Length > _values.Length
            ? all : this;

    public string Hide(string text) => IsEmpty ? text : Search.Replace(text, static _ => Secrets.Mask);

    /// <summary>Also hides the secrets that the name or the form of a plan's value reveals. A mere key identifies data there.</summary>
    public string HideIn(string name, string value)
    {
        string setting = $"{name}={value};";
        bool isRevealing = !value.Contains(ReferenceMark, StringComparison.Ordinal) && Secrets.Hide(setting) != setting;
        return (isRevealing ? With(Secrets.FindIn(setting).Concat(In(string.Empty, value))) : this).Hide(value);
    }

    public Violation? Hide(Violation? violation) => Hide(violation, Hide);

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
        Task = happened.Task is { } task ? Hide(task) : null,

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

    private SecretValues Read(string path, SettingsFile.Reader? readYaml) =>
        With(SettingsFile.SecretsIn(path, readYaml), [.. Files, path]);
}
