namespace SimGraph.Hosting.Patching;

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

    public static string Of(string label, string method, string? field, bool initializes, bool isOfTests, string? key = null) =>
        $"{label}\n{method}\n{field}\n{key}{(initializes ? Initializing : '-')}{(isOfTests ? OfTests : '-')}";

    public static ReadOnlySpan<char> KeyOf(string? site) => site is null or Unnamed ? [] : site.AsSpan()[(site.LastIndexOf('\n') + 1)..^2];

    public static bool IsOfTests(string? site) => site is [.., OfTests];

    /// <summary>Whether the code stores a reference only after it has found the field to be null.</summary>
    public static bool Initializes(string? site) => site is [.., Initializing, _];
}
