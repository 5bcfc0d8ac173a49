namespace SimGraph.Simulation.Interception.Races.Events;

/// <summary>
/// The string that rewritten code passes with an access. Its lines are the label, the method, the field and the rest:
/// the key of a called method, if there is one, and two flags.
/// </summary>
internal static class AccessSite
{
    /// <summary>The site of an access in a module whose string literals have reached their limit.</summary>
    public const string Unnamed = "";

    private const char OfTests = 't';
    private const char Initializing = 'i';
    private const char Updating = 'u';

    public static string Of(string label, string method, string? field, bool initializes, bool isOfTests, string? key = null) =>
        $"{label}\n{method}\n{field}\n{key}{(initializes ? Initializing : '-')}{(isOfTests ? OfTests : '-')}";

    /// <summary>Marks the site of a read whose result the code is about to write back.</summary>
    public static string AsStartOfUpdate(string site) => $"{site[..^2]}{Updating}{site[^1]}";

    public static bool StartsUpdate(string site) => site is [.., Updating, _];

    public static ReadOnlySpan<char> KeyOf(string? site) => site is null or Unnamed ? [] : site.AsSpan()[(site.LastIndexOf('\n') + 1)..^2];

    public static bool IsOfTests(string? site) => site is [.., OfTests];

    public static bool IsInConstructor(string site) => site.Contains("..ctor\n", StringComparison.Ordinal);

    /// <summary>Returns a text such as "in Cart.Add (Cart.cs:31), before a read of `count`".</summary>
    public static string PlaceOf(string site)
    {
        string[] lines = site.Split('\n'), label = lines[0].Split(" at ", 2), action = label[0].Split(' ', 2);
        string method = string.Join('.', lines[1].Split('.').TakeLast(2));
        string noun = action[0] switch { "wrote" => "write", "called" => "call", "used" => "use", var other => other };
        return $"in {method}{(label[1].Contains(':', StringComparison.Ordinal) ? $" ({label[1]})" : null)}, "
            + $"before a {noun} {(action[1].StartsWith("through", StringComparison.Ordinal) ? null : "of ")}{action[1]}";
    }

    /// <summary>Whether the code stores a reference only after it has found the field to be null.</summary>
    public static bool Initializes(string? site) => site is [.., Initializing, _];
}
