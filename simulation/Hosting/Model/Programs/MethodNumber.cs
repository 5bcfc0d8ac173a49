using System.Text.RegularExpressions;
using Mono.Cecil;
using SimGraph.Simulation.Choices;

namespace SimGraph.Hosting.Model.Programs;

/// <summary>Numbers the user's methods by their names, so that an edit elsewhere changes no number. Some methods share one.</summary>
internal static partial class MethodNumber
{
    /// <summary>All numbers are below this.</summary>
    public const int Count = 1 << 20;

    // The position of a method in its class, as the 3 in <PayAsync>d__3, <Map>b__3_1, <>c__DisplayClass3_0 and <Main>g__Local|3_1.
    [GeneratedRegex(@"(?<=>d__|>c__DisplayClass)\d+|(?<=>[b9]__|\|)\d+(?=_)", RegexOptions.CultureInvariant)]
    private static partial Regex Position { get; }

    public static int Of(MethodDefinition method) =>
        (int)(StableHash.Of(WithoutPositions($"{method.DeclaringType.FullName}.{method.Name}")) % Count);

    /// <summary>Removes from the names that the compiler generates what changes if a method is added above them.</summary>
    public static string WithoutPositions(string name) => Position.Replace(name, string.Empty);
}
