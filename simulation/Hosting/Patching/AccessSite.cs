namespace SimGraph.Hosting.Patching;

/// <summary>The string that rewritten code passes with an access. Its lines are the label, the method, the field and flags.</summary>
internal static class AccessSite
{
    /// <summary>The site of an access in a module whose string literals have reached their limit.</summary>
    public const string Unnamed = "";

    private const char OfTests = 't';
    private const char Initializing = 'i';

    public static string Of(string label, string method, string? field, bool initializes, bool isOfTests) =>
        $"{label}\n{method}\n{field}\n{(initializes ? Initializing : '-')}{(isOfTests ? OfTests : '-')}";

    public static bool IsOfTests(string? site) => site is [.., OfTests];

    /// <summary>Whether the code stores a reference only after it has found the field to be null.</summary>
    public static bool Initializes(string? site) => site is [.., Initializing, _];
}
