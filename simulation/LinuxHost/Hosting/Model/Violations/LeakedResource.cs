using System.Text.RegularExpressions;

namespace SimGraph.Hosting.Model.Violations;

/// <summary>A resource that a program has leaked.</summary>
/// <param name="Type">One of <see cref="Types"/>.</param>
/// <param name="Text">Its description, and the stack that created it if that is known.</param>
internal sealed record LeakedResource(string Type, string Text)
{
    public static IReadOnlyList<string> Types { get; } = ["thread", "timer", "delay", "socket", "file", "view", "watcher", "work"];

    /// <summary>False if a doubt applies, such as that the exit of the process releases it without harm.</summary>
    public bool IsError { get; init; }

    /// <summary>The method that has created it, if that is known.</summary>
    public string? Place { get; init; }

    /// <summary>The part of its text that tells it from other leaks. The rest has words that all share, such as "after Main".</summary>
    public string Names { get; init; } = Text;

    /// <summary>Whether an exemption names the type of the leak, or occurs in its <see cref="Names"/> as whole words.</summary>
    public bool Matches(string exemption) => Types.Contains(exemption, StringComparer.OrdinalIgnoreCase)
        ? string.Equals(exemption, Type, StringComparison.OrdinalIgnoreCase)
        : Regex.IsMatch(Names, $@"(?<!\w){Regex.Escape(exemption)}(?!\w)");
}
