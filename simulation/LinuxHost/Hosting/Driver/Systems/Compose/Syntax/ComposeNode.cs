using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose.Syntax;

/// <summary>A YAML value that knows its place. With neither text, items nor entries, it is null.</summary>
/// <param name="Line">The line of its key, or its own line if it is an item of a list.</param>
/// <param name="Key">Its key, or the key of its list.</param>
internal sealed partial record ComposeNode(SourceLine Line, string Key)
{
    public string? Text { get; init; }

    /// <summary>Whether the text has no quotes, tag or variables, so that YAML infers its type.</summary>
    public bool IsPlain { get; init; }

    public IReadOnlyList<ComposeNode>? Items { get; init; }

    /// <summary>The entries of a mapping, in the order of the file.</summary>
    public IReadOnlyList<ComposeNode>? Entries { get; init; }

    /// <summary>Whether it replaces the value of an earlier file, instead of being merged with it.</summary>
    public bool Overrides { get; init; }

    /// <summary>Whether it removes the value of an earlier file.</summary>
    public bool Resets { get; init; }

    public bool IsNull => Text is null && Items is null && Entries is null;

    /// <summary>Returns null if the key is absent or has no value.</summary>
    public ComposeNode? this[string key] => AsMapping().FirstOrDefault(entry => entry.Key == key && !entry.IsNull);

    public UsageException Error(string message) => Line.Error(message);

    public UsageException Expected(string form) => Error($"'{Key}' must be {form}, not "
        + (Text is not null ? Spelling.Quote(Text) : Items is not null ? "a list" : IsNull ? "empty" : "a mapping"));

    public ComposeNode WithEntries(params IEnumerable<ComposeNode> entries) =>
        this with { Text = null, Items = null, Entries = [.. entries] };

    public ComposeNode WithItems(params IEnumerable<ComposeNode> items) => this with { Text = null, Items = [.. items], Entries = null };

    /// <summary>Creates an entry that has the place of this node.</summary>
    public ComposeNode Entry(string key, string? text = null) => new(Line, key) { Text = text };

    public IEnumerable<ComposeNode> AsMapping() =>
        Entries?.Where(static entry => !entry.Resets) ?? (IsNull ? [] : throw Expected("a mapping"));

    /// <summary>A single text counts as a list of one item.</summary>
    public IReadOnlyList<ComposeNode> AsList() => Items ?? (IsNull ? [] : Text is not null ? [this] : throw Expected("a list"));

    public string AsText() => Text ?? throw Expected("a text");

    public string[] AsTexts() =>
        [.. AsList().Select(static item => item.Text ?? throw item.Error($"each item of '{item.Key}' must be a text"))];

    public string AsPath() => Line.FullPathOf(AsText());

    public bool AsBoolean() => Text?.ToLowerInvariant() switch
    {
        "true" or "yes" or "y" or "on" => true,
        "false" or "no" or "n" or "off" => false,
        _ => throw Expected("true or false"),
    };

    public int AsNumber(int min, int max = int.MaxValue) =>
        int.TryParse(Text, NumberStyles.Integer, CultureInfo.InvariantCulture, out int number) && number >= min && number <= max ? number
        : throw Expected(min == int.MinValue ? "a whole number" : $"a whole number from {min}{(max == int.MaxValue ? "" : $" to {max}")}");

    public string AsOneOf(IReadOnlyCollection<string> words) => words.Contains(AsText()) ? Text!
        : throw Error($"{Spelling.Quote(Text!)} is not a value of '{Key}'{Spelling.Suggest(Text!, words)}");

    public T AsEnum<T>()
        where T : struct, Enum => Enum.GetValues<T>()[Array.IndexOf(NamesOf<T>(), AsOneOf(NamesOf<T>()))];

    /// <summary>The members of an enumeration in kebab case.</summary>
    public static string[] NamesOf<T>()
        where T : struct, Enum => [.. Enum.GetNames<T>().Select(JsonNamingPolicy.KebabCaseLower.ConvertName)];

    public TimeSpan AsDuration()
    {
        Match match = DurationForm().Match(Text == "0" ? "0s" : Text ?? string.Empty);
        double seconds = match.Groups[1].Captures.Zip(match.Groups[2].Captures).Sum(static part =>
            double.Parse(part.First.Value, CultureInfo.InvariantCulture) * part.Second.Value switch
            {
                "d" => 86400,
                "h" => 3600,
                "m" => 60,
                "s" => 1,
                "ms" => 1e-3,
                "ns" => 1e-9,
                _ => 1e-6,
            });
        return !match.Success ? throw Expected("a duration such as 500ms, 30s or 1h30m")
            : seconds > RunCalendar.DurationMax.TotalSeconds ? throw Expected("at most ten years")
            : TimeSpan.FromTicks((long)Math.Round(seconds * TimeSpan.TicksPerSecond));
    }

    /// <summary>Applies a later definition: mappings are merged, lists are appended, and other values are replaced.</summary>
    public ComposeNode MergedWith(ComposeNode later)
    {
        if (later.Overrides || later.Resets || IsNull)
        {
            return later;
        }

        if (Entries is null || later.Entries is null)
        {
            return later.IsNull ? this : Items is not null && later.Items is not null ? WithItems([.. Items, .. later.Items]) : later;
        }

        var merged = new OrderedDictionary<string, ComposeNode>(StringComparer.Ordinal);
        foreach (ComposeNode entry in Entries.Concat(later.Entries))
        {
            merged[entry.Key] = merged.TryGetValue(entry.Key, out ComposeNode? earlier) ? earlier.MergedWith(entry) : entry;
        }

        return WithEntries(merged.Values);
    }

    [GeneratedRegex(@"^(?:([0-9]+(?:\.[0-9]*)?|\.[0-9]+)(ms|us|µs|ns|s|m|h|d))+\z")]
    private static partial Regex DurationForm();
}
